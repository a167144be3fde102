import type { CheckCall } from '../../lessons/checks/call.ts';
import type { Caption, ShownBlock } from '../../lessons/model/schema.ts';
import { readCaptions } from '../../lessons/notation/captions.ts';
import type { GoalEntry } from '../../lessons/notation/checks.ts';
import type { Flaw } from '../../validation/mistake.ts';
import { sentenceOf } from '../files/flaws.ts';
import type { YamlFile } from '../files/yaml-file.ts';
import type { StepEntry } from '../lab/schemas.ts';
import type { StepText } from '../text/lesson-text.ts';
import type { MdxFile } from '../text/mdx-file.ts';
import { requireSameIds } from '../text/merge.ts';
import { mapLanguages, type Translations } from '../text/translations.ts';

interface Context {
  readonly files: Translations<MdxFile>;
  readonly yaml: YamlFile;
  readonly hosts: readonly string[];
  readonly goal: readonly GoalEntry[];
}

/** Combines the translations of a step's captions with the checks that they wait for. */
export function mergeCaptions(
  texts: Translations<StepText>,
  { conditions = {} }: StepEntry,
  { files, yaml, hosts, goal }: Context,
): Caption<CheckCall>[] {
  const all = mapLanguages(texts, ({ captions }) => captions);
  requireSameIds(files, all);
  const merged = [...all.en].map(([id, { text }]) => [id, { en: text, ko: all.ko.get(id)?.text ?? text }] as const);
  const reportCaption = (id: string, flaw: Flaw): void =>
    files.en.report(all.en.get(id)!.tag, sentenceOf(undefined, flaw));
  const scope = { source: yaml, hosts, goal, reportCaption };
  return readCaptions(scope, ['steps', texts.en.id, 'conditions'], conditions, new Map(merged));
}

/** Where a text has its captions, for the proof's messages. */
export const captionBlocks = ({ captions }: StepText, { source }: MdxFile): ShownBlock[] =>
  [...captions.values()].map(({ id, tag }) => ({
    part: 'aside',
    file: source.name,
    line: tag.position?.start.line ?? 1,
    caption: id,
  }));
