import { useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { cleanName } from '../../../../text/clean-name.ts';
import { currentShift } from './current-shift.ts';
import type { ShiftProgress } from './shift-progress.ts';
import type { Locale } from '../../../../ui/words/index.ts';
import { shiftWords } from '../../words/index.ts';
import { saveFile } from '../../../../ui/controls/save-file.ts';

/** Saves the hand-in file, with the incidents that have ended so far. */
export function HandInForm({ locale, progress }: { locale: Locale; progress: ShiftProgress }): JSX.Element {
  const w = shiftWords[locale];
  const [typedName, setName] = useState<string>();
  const name = typedName ?? currentShift().value?.learnerName.value ?? '';
  const save = (event: Event): void => {
    event.preventDefault();
    const words = cleanName(name).match(/[\p{L}\p{N}]+/gu) ?? [];
    saveFile(`${['shift', progress.shift.seed, ...words].join('-')}.txt`, progress.handInFile(name));
  };
  return (
    <form class="fields" onSubmit={save}>
      <p>{w.handInText}</p>
      <label>
        <span>{w.name}</span>
        <input
          required
          maxLength={60}
          autocomplete="name"
          value={name}
          onInput={(event) => setName(event.currentTarget.value)}
        />
      </label>
      <button class="btn primary">{w.save}</button>
    </form>
  );
}
