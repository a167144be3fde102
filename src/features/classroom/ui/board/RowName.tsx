import { useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { maxNameLength } from '../../../../text/clean-name.ts';
import { Dialog } from '../../../../ui/controls/Dialog.tsx';
import type { Locale } from '../../../../ui/words/index.ts';
import { rosterWords } from '../../words/index.ts';
import * as formsCss from '../../../../ui/controls/forms.module.css';

interface Props {
  readonly locale: Locale;
  readonly name: string;
  readonly onRename: (name: string) => void;
}

/** A name on the board without a server. It was read from a chat or a file, so the teacher can correct it. */
export function RowName({ locale, name, onRename }: Props): JSX.Element {
  const w = rosterWords[locale];
  const [typed, setTyped] = useState<string>();
  const title = `${w.rename.action}: ${name}`;
  return (
    <>
      {name}{' '}
      <button
        type="button"
        class="btn s quiet"
        aria-label={title}
        aria-haspopup="dialog"
        onClick={() => setTyped(name)}
      >
        {w.rename.action}
      </button>
      {typed !== undefined && (
        <Dialog locale={locale} title={title} onClose={() => setTyped(undefined)}>
          <form method="dialog" class={formsCss.fields} onSubmit={() => onRename(typed)}>
            <label>
              <span>{w.name}</span>
              <input
                required
                autocomplete="off"
                maxLength={maxNameLength}
                value={typed}
                onInput={(event) => setTyped(event.currentTarget.value)}
              />
            </label>
            <button class="btn primary">{w.save}</button>
          </form>
        </Dialog>
      )}
    </>
  );
}
