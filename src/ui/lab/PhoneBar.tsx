import type { JSX } from 'preact';
import type { Messages } from '../words/index.ts';
import { Icon, type IconName } from '../controls/icons.tsx';
import type { PhoneView } from './layout.ts';
import { useLab } from './context.tsx';
import * as badgeCss from '../controls/badge.module.css';
import * as phoneCss from '../layout/phone.module.css';

const icons: Readonly<Record<PhoneView, IconName>> = { text: 'text', lab: 'terminal' };

/**
 * The bar at the bottom of a phone, which switches between the text and the lab. A dot marks a view that has changed
 * while it was hidden.
 */
export function PhoneBar({ t, textLabel = t.text }: { t: Messages; textLabel?: string }): JSX.Element {
  const { layout } = useLab();
  return (
    <nav class={`${phoneCss.mbar} needs-js`} aria-label={t.views}>
      {(['text', 'lab'] as const).map((view) => (
        <button
          type="button"
          key={view}
          value={view}
          aria-current={layout.phoneView.value === view ? 'true' : undefined}
          onClick={() => layout.showView(view)}
        >
          <Icon name={icons[view]} size={18} />
          <span>{view === 'text' ? textLabel : t.lab}</span>
          {layout.unseen.value.has(view) && <span class={badgeCss.dot} role="img" aria-label={t.changed} />}
        </button>
      ))}
    </nav>
  );
}
