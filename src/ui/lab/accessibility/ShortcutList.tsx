import { useEffect, useRef } from 'preact/hooks';
import type { JSX } from 'preact';
import type { Messages } from '../../words/index.ts';
import { useLab } from '../context.tsx';
import * as topCss from '../../layout/top.module.css';

/** The keys of each shortcut. A middle dot separates alternatives. */
const shortcuts: readonly (readonly [keyof Messages['keyTable'], string])[] = [
  ['panes', 'Alt 1 · Alt 2 · Alt 3'],
  ['hosts', 'Alt ← · Alt →'],
  ['forward', 'Alt Enter'],
  ['search', 'Ctrl K'],
  ['pause', 'Space'],
  ['step', '.'],
  ['timeline', '← → · Shift ← →'],
  ['mapMove', '← → ↑ ↓ Home End'],
  ['mapTask', 'Enter · Esc'],
  ['point', 'Alt ↑ · Alt ↓'],
  ['enterTerminal', 'Enter'],
  ['typeCommand', 'A – Z'],
  ['leaveTerminal', 'Esc, Tab'],
  ['interrupt', 'Ctrl C'],
  ['paste', 'Ctrl V'],
  ['copyPaste', 'Ctrl Shift C · Ctrl Shift V'],
  ['help', '?'],
];

/** The shortcuts that control time. */
const ofTimeBar: readonly string[] = ['pause', 'step', 'timeline'];

/** The dialog with the keyboard shortcuts. */
export default function ShortcutList({ t }: { t: Messages }): JSX.Element {
  const { layout, capabilities, lesson } = useLab();
  const shown = shortcuts.filter(([name]) =>
    name === 'forward'
      ? lesson && lesson.lesson.kind !== 'incident'
      : capabilities.canControlTime || !ofTimeBar.includes(name),
  );
  const dialog = useRef<HTMLDialogElement>(null);
  useEffect(() => dialog.current?.showModal(), []);
  return (
    <dialog
      ref={dialog}
      class={`${topCss.finder} ${topCss.keysList}`}
      aria-label={t.shortcuts}
      onClose={() => (layout.showShortcuts.value = false)}
    >
      <form method="dialog" class="row">
        <h2 class="grow">{t.shortcuts}</h2>
        <button class="btn">{t.close}</button>
      </form>
      <dl>
        {shown.map(([name, keys]) => (
          <div key={name}>
            <dt>
              {keys.split(' · ').map((chord) => (
                <kbd key={chord}>{chord}</kbd>
              ))}
            </dt>
            <dd>{t.keyTable[name]}</dd>
          </div>
        ))}
      </dl>
    </dialog>
  );
}
