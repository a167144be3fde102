import { languages, type Text } from '../../i18n/text.ts';
import type { ActionData } from '../../lessons/formats/data.ts';
import { faultFields } from '../../lessons/model/faults.ts';
import type { LabFile } from '../lab/lab-file.ts';
import type { StepEntry } from '../lab/schemas.ts';
import type { StepText } from '../text/lesson-text.ts';
import type { MdxFile } from '../text/mdx-file.ts';
import { optionalText, type Translations } from '../text/translations.ts';

type Hinted = { readonly hints: readonly string[] } | undefined;

const hintsOf = (texts: Translations<StepText>, of: (text: StepText) => Hinted): Text[] =>
  [0, 1].flatMap((i) => optionalText(texts, (text) => of(text)?.hints[i]) ?? []);

/**
 * The fields that a step gets from its `faults` and its `<Fault>` tags; undefined if it has none.
 * @param setup the step's own
 */
export function readFaults(
  texts: Translations<StepText>,
  { faults = {}, found, solution, checks = [] }: StepEntry,
  setup: readonly ActionData[],
  { files, lab }: { readonly files: Translations<MdxFile>; readonly lab: LabFile },
): ReturnType<typeof faultFields<ActionData>> | undefined {
  const path = ['steps', texts.en.id];
  const ids = Object.keys(faults);
  for (const language of languages) {
    const [file, { tag, faults: tags }] = [files[language], texts[language]];
    for (const each of tags.values())
      if (!ids.includes(each.id))
        file.report(each.tag, `Add "${each.id}" to this step's faults in ${files.en.stepFields}.`);
    for (const id of ids.filter((each) => !tags.has(each)))
      file.report(tag, `Add a <Fault id="${id}"> to this step, with a <Why> that says what was wrong.`);
  }
  if (ids.length === 0) return undefined;
  if (solution) lab.yaml.report([...path, 'solution'], 'Each fault has its own solution, so remove this one.');
  if (checks.length === 0) lab.yaml.report([...path, 'faults'], 'A step with faults needs checks.');
  const written = Object.entries(faults).map(([id, entry]) => ({
    id,
    setup: lab.actions.read([...path, 'faults', id, 'setup'], entry.setup),
    solution: lab.actions.read([...path, 'faults', id, 'solution'], entry.solution),
    hints: hintsOf(texts, (text) => text.faults.get(id)),
    found: entry.found,
    cause: optionalText(texts, (text) => text.faults.get(id)?.cause),
  }));
  return faultFields({ setup, hints: hintsOf(texts, (text) => text), found }, written);
}
