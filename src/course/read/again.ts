import type { StepText } from '../text/lesson-text.ts';
import type { MdxFile } from '../text/mdx-file.ts';
import { mapLanguages, type Translations } from '../text/translations.ts';

/** Reports each `<Again>` of a step that its translation lacks, or has with other options or another answer. */
export function requireSameAgain(texts: Translations<StepText>, files: Translations<MdxFile>): void {
  const { ko, en } = mapLanguages(
    texts,
    ({ document: { again = [] } }) =>
      new Map(
        again.map(({ id, isNew, answer, options }) => [id, [isNew, answer, options.map((each) => each.id)].join()]),
      ),
  );
  for (const id of new Set([...en.keys(), ...ko.keys()]))
    if (ko.get(id) !== en.get(id))
      files.ko.report(
        texts.ko.tag,
        `Give the question "${id}" the same <Again>, with the same options and answer, as in ${files.en.source.nameOnDisk}.`,
      );
}
