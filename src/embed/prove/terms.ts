import type { Folder } from '../../course/folder.ts';
import { Mistakes } from '../../course/mistakes.ts';
import { SourceFile } from '../../course/source-file.ts';
import { suggest } from '../../course/suggest.ts';
import { textFilesIn, type Translations } from '../../course/text/translations.ts';
import { allNodes, type LessonDocument } from '../../lessons/document.ts';
import type { Text } from '../../lessons/text.ts';
import { glossary } from '../../site/words/glossary.ts';

const meanings = new Map(glossary.flatMap(({ terms }) => terms.map(({ id, means }) => [id, means] as const)));

/**
 * The glossary's definitions of the terms that a lesson uses, by ID.
 * @throws CourseError if the glossary lacks one
 */
export function termsOf(documents: Translations<LessonDocument>, folder: Folder): Record<string, Text> {
  const nodes = Object.values(documents).flatMap(({ introduction, steps, recap }) =>
    allNodes([...introduction, ...steps.flatMap(({ body, afterwards }) => [...body, ...afterwards]), ...recap]),
  );
  const ids = new Set(nodes.flatMap((node) => (node.type === 'term' ? node.id : [])));
  const mistakes = new Mistakes();
  for (const id of [...ids].filter((each) => !meanings.has(each))) {
    // Documents have no positions, so search the texts.
    const files = textFilesIn(folder).map((name) => new SourceFile(folder, name, mistakes));
    const indexIn = ({ text }: SourceFile): number =>
      [...text.matchAll(/<Term\s+id=["'](.*?)["']/g)].find((match) => match[1] === id)?.index ?? -1;
    const file = files.find((each) => indexIn(each) >= 0) ?? files[0]!;
    const line = file.text.slice(0, Math.max(0, indexIn(file))).split('\n').length;
    file.report(line, `The glossary has no term "${id}". ${suggest(id, [...meanings.keys()])}`);
  }
  mistakes.throwIfAny();
  return Object.fromEntries([...ids].map((id) => [id, meanings.get(id)!]));
}
