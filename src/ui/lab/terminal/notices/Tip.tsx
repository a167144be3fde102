import type { JSX } from 'preact';
import type { Messages } from '../../../words/index.ts';
import { useLab } from '../../context.tsx';
import { Icon } from '../../../controls/icons.tsx';
import { richText } from '../../../controls/RichText.tsx';
import * as css from './notice.module.css';

/** Advice on the last command of the host in front, below the terminal. */
export function Tip({ t }: { t: Messages }): JSX.Element | null {
  const { advice, commands, locale, terminals } = useLab();
  const tip = advice.tip.value?.[locale];
  if (tip === undefined) return null;
  return (
    <div class={`${css.notice} ${css.tip}`}>
      <Icon name="bulb" />
      <p class="grow">{richText(tip)}</p>
      {/* A phone only shows its Ctrl key while the keyboard is open. */}
      {commands.ignoresInput(terminals.active) && (
        <button type="button" class="btn s only-s" onClick={() => terminals.type(terminals.active, '\x03')}>
          Ctrl+C
        </button>
      )}
      <button type="button" class="btn s quiet" onClick={() => advice.dismiss()}>
        {t.close}
      </button>
    </div>
  );
}
