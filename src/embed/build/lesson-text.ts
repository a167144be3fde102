import { allNodes, type DocumentNode, type LessonDocument } from '../../lessons/model/document.ts';
import type { ShownLine } from '../../lessons/run/shown.ts';
import type { Text } from '../../i18n/text.ts';
import { termNamed } from '../../ui/words/glossary.ts';
import { locales, type Locale } from '../../ui/words/index.ts';
import type { EmbeddedDocument, LessonText } from '../../ui/embedded/lesson-text.ts';

/** Returns an output of a step, as recorded from a lab. */
type Recorder = (step: string, name: string) => Promise<readonly ShownLine[]>;

const embedded = ({ introduction, steps, recap }: LessonDocument): EmbeddedDocument => ({
  introduction,
  steps: steps.map(({ id, body, afterwards }) => ({ id, body, afterwards })),
  recap,
});

/** Collects what a frame needs to show a lesson's text: the text itself, its outputs, and the definitions of its terms. */
export async function lessonText(
  documents: Readonly<Record<Locale, LessonDocument>>,
  record: Recorder,
): Promise<LessonText> {
  const outputs: Record<string, readonly ShownLine[]> = {};
  const terms: Record<string, Text> = {};
  const collect = async (nodes: readonly DocumentNode[], step?: string): Promise<void> => {
    for (const node of allNodes(nodes))
      if (node.type === 'term') terms[node.id] = termNamed(node.id).means;
      else if (node.type === 'output' && step !== undefined)
        outputs[`${step}/${node.of}`] ??= await record(step, node.of);
  };
  for (const locale of locales) {
    const { introduction, steps, recap } = documents[locale];
    await collect([...introduction, ...recap]);
    for (const { id, body, afterwards } of steps) await collect([...body, ...afterwards], id);
  }
  return { documents: { ko: embedded(documents.ko), en: embedded(documents.en) }, outputs, terms };
}

/** The content of `texts/LESSON.js`. It is a script, because sandboxed frames and pages from files cannot fetch JSON. */
export const textScript = (text: LessonText): string => `self.swarmboxText=${JSON.stringify(text)}`;
