import { useEffect, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { markedStep } from '../../../../client/script.ts';
import type { Script, ScriptLine } from '../../../../lab/index.ts';
import { cleanName } from '../../../../text/clean-name.ts';
import { currentShift } from './current-shift.ts';
import type { ShiftProgress } from './shift-progress.ts';
import { fill, type Locale } from '../../../../ui/words/index.ts';
import { shiftWords } from '../../words/index.ts';
import { saveFile } from '../../../../ui/controls/save-file.ts';
import { fromText } from '../../../../sharing/index.ts';
import { joinValues, ownValuesInLab, type OwnValue } from '../../../../sharing/private/index.ts';
import { unconfirmed } from '../../../../ui/sharing/confirmed-values.ts';
import { ValuesGate } from '../../../../ui/sharing/ValuesGate.tsx';
import { secretWords } from '../../../../ui/words/sections/secret.ts';
import * as formsCss from '../../../../ui/controls/forms.module.css';

interface Props {
  locale: Locale;
  progress: ShiftProgress;
}

/** The learner's own values in each attempt. Those of an incident are in its set-up. A lab that can't be read reveals nothing. */
const valuesIn = (finished: ShiftProgress['finished']): Promise<OwnValue[][]> =>
  Promise.all(
    finished.map(({ lab }) =>
      fromText(lab).then(
        ({ script }) => unconfirmed()(ownValuesInLab(script, setUpOf(script))),
        () => [],
      ),
    ),
  );

const setUpOf = ({ lines }: Script): readonly ScriptLine[] =>
  lines.slice(0, lines.findIndex(({ input }) => markedStep(input, 'step') !== undefined) + 1);

/** Saves the hand-in file, with the incidents that have ended so far. */
export function HandInForm({ locale, progress }: Props): JSX.Element | null {
  const w = secretWords[locale];
  const { finished } = progress;
  const [searched, setSearched] = useState<{ count: number; found: OwnValue[][] }>();
  useEffect(() => void valuesIn(finished).then((found) => setSearched({ count: finished.length, found })), [finished]);
  if (searched?.count !== finished.length) return null;
  const affected = searched.found.flatMap((values, i) => (values.length > 0 ? i : []));
  return (
    <ValuesGate
      locale={locale}
      found={joinValues(searched.found)}
      leaveOut={fill(w.withoutIncidents, { numbers: affected.map((i) => i + 1).join(', ') })}
      advice={w.readable}
    >
      {(leavesOut) => <NameForm {...{ locale, progress }} leftOut={leavesOut ? affected : []} />}
    </ValuesGate>
  );
}

function NameForm({ locale, progress, leftOut }: Props & { leftOut: readonly number[] }): JSX.Element {
  const w = shiftWords[locale];
  const [typedName, setName] = useState<string>();
  const name = typedName ?? currentShift().value?.learnerName.value ?? '';
  const save = (event: Event): void => {
    event.preventDefault();
    const words = cleanName(name).match(/[\p{L}\p{N}]+/gu) ?? [];
    saveFile(`${['shift', progress.shift.seed, ...words].join('-')}.txt`, progress.handInFile(name, leftOut));
  };
  return (
    <form class={formsCss.fields} onSubmit={save}>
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
