import { useEffect, useRef } from 'preact/hooks';
import type { JSX } from 'preact';
import type { Messages } from '../../words/index.ts';
import { useLab } from './context.tsx';

/** The dialog with the keyboard shortcuts. */
export default function ShortcutList({ t }: { t: Messages }): JSX.Element {
  const { layout } = useLab();
  const dialog = useRef<HTMLDialogElement>(null);
  useEffect(() => dialog.current?.showModal(), []);
  return (
    <dialog
      ref={dialog}
      class="finder keys-list"
      aria-label={t.shortcuts}
      onClose={() => (layout.showShortcuts.value = false)}
    >
      <form method="dialog" class="row">
        <h2 class="grow">{t.shortcuts}</h2>
        <button class="btn">{t.close}</button>
      </form>
      <dl>
        {t.keyTable.map(([keys, meaning]) => (
          <div key={meaning}>
            <dt>
              {keys!.split(' · ').map((chord) => (
                <kbd key={chord}>{chord}</kbd>
              ))}
            </dt>
            <dd>{meaning}</dd>
          </div>
        ))}
      </dl>
    </dialog>
  );
}
