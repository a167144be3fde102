import type { JSX } from 'preact';
import type { FieldChange, ServiceChange } from '../model/index.ts';
import { fill } from '../../../ui/words/index.ts';
import { Outliner } from '../model/report/outline.ts';
import { useRehearsal } from './context.ts';
import { ServiceName } from './parts.tsx';
import * as badgeCss from '../../../ui/controls/badge.module.css';
import * as boxCss from '../../../ui/controls/box.module.css';
import * as css from './rehearsal-report.module.css';

const signs = { added: '+', changed: '~', removed: '−' } as const;

/** The style of a change's badge. Harmless changes get none. */
function badgeOf({ change, replaced, runsAgain }: ServiceChange): string | undefined {
  if (change === 'refused' || change === 'removed') return `${badgeCss.badge} ${badgeCss.bad}`;
  if (runsAgain || replaced > 0) return `${badgeCss.badge} ${badgeCss.warn}`;
  return change === 'made' ? `${badgeCss.badge} ${badgeCss.ok}` : undefined;
}

/** The services and their changed fields, with the most disruptive changes first. */
export function Changes({ changes }: { changes: readonly ServiceChange[] }): JSX.Element {
  const { locale, w } = useRehearsal();
  const rank = (each: ServiceChange): number => (badgeOf(each) ? 0 : each.change === 'same' ? 2 : 1);
  const sorted = changes.toSorted((a, b) => rank(a) - rank(b));
  const { services } = new Outliner({ language: locale }).changes({ name: '', changes: sorted });
  const changed = changes.filter(({ change }) => !['same', 'left', 'unreached'].includes(change)).length;
  return (
    <section class={boxCss.box}>
      <header>
        <h3>{w.changes.title}</h3>
        <span class={boxCss.aside}>{fill(w.changes.count, { changed, n: changes.length })}</span>
      </header>
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- the keyboard must be able to scroll it */}
      <ul class={css.changedServices} tabIndex={0} aria-label={w.changes.title}>
        {sorted.map((each, position) => (
          <li key={each.service}>
            <p class="row">
              <ServiceName changes={changes} service={each.service} />
              <span class={badgeOf(each) ?? 'mute'}>{services[position]!.text}</span>
            </p>
            <ul>
              {each.fields.map((field, i) => (
                <Field key={i} {...field} />
              ))}
            </ul>
          </li>
        ))}
      </ul>
    </section>
  );
}

function Field({ field, from, to }: FieldChange): JSX.Element {
  const w = useRehearsal().w.changes;
  const change = from === undefined ? 'added' : to === undefined ? 'removed' : 'changed';
  // A new tag or value is easier to spot without the repository or the key repeated.
  const [prefix = ''] = (field === 'image' ? /^.*:/ : /^[\w.-]+=(?!=)/).exec(from ?? '') ?? [];
  return (
    <li>
      <span role="img" aria-label={w.signs[change]}>
        {signs[change]}
      </span>
      <span class="mute">{field.replace(/^deploy\.(?!labels)/, '')}</span>
      <span>
        {change === 'removed' ? <s>{from}</s> : from && `${from} → `}
        <b>{to?.startsWith(prefix) && to !== prefix ? to.slice(prefix.length) : to}</b>
      </span>
    </li>
  );
}
