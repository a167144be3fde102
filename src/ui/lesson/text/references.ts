import { showsFailure } from '../../../blocks/commands.ts';
import { endsWithCommand } from '../../../course/read/intended-failures.ts';
import { highlight } from '../../../course/text/highlight.ts';
import type { Text } from '../../../i18n/text.ts';
import { firstHost } from '../../../lessons/model/actions.ts';
import { allNodes, type CommandNode, type DocumentNode, type Token } from '../../../lessons/model/document.ts';
import type { Lesson } from '../../../lessons/model/schema.ts';
import { patternOf, type OutputPattern } from '../../../lessons/run/own-output.ts';
import { textOfLine, type ShownLine } from '../../../lessons/run/shown.ts';
import type { Edition } from '../../render/edition.ts';
import type { Site } from '../../render/site.ts';
import { termNamed } from '../../words/glossary.ts';
import type { ShownDocument } from './LessonText.tsx';
import type { References } from './scope.ts';

/** A part of a lesson's text, with the step that it belongs to. */
export interface Passage {
  readonly nodes: readonly DocumentNode[];
  readonly step?: string | undefined;
}

interface Sources {
  readonly site: Pick<Site, 'output'>;
  readonly course: Pick<Edition, 'meansToFail'>;
}

export const passagesOf = ({ introduction, steps, recap }: ShownDocument): Passage[] => [
  { nodes: [...introduction, ...recap] },
  ...steps.map(({ id, body, afterwards }) => ({ step: id, nodes: [...body, ...afterwards] })),
];

/** Collects what some passages refer to, while the site is built. */
export async function referencesOf(
  sources: Sources,
  lesson: Lesson,
  passages: readonly Passage[],
): Promise<References> {
  const outputs: Record<string, readonly ShownLine[]> = {};
  const patterns: Record<string, OutputPattern> = {};
  const tokens: Record<string, Token[][] | undefined> = {};
  const terms: Record<string, Text> = {};
  const failing = new Set<string>();
  for (const { nodes, step } of passages)
    for (const node of allNodes(nodes))
      if (node.type === 'term') terms[node.id] = termNamed(node.id).means;
      else if (node.type === 'command') {
        if (await fails(sources, lesson, step, node)) failing.add(`${step ?? ''}/${node.line}`);
      } else if (node.type === 'output') {
        const key = `${step}/${node.of}`;
        const lines = await sources.site.output(lesson.id, step!, node.of);
        const language = node.file?.split(/[./]/).at(-1);
        outputs[key] = lines;
        if (language === undefined) patterns[key] = patternOf(lesson, step!, node.of, lines);
        else tokens[key] = highlight(lines.map(textOfLine).join('\n'), language);
      }
  return { outputs, patterns, tokens, terms, failing: [...failing] };
}

async function fails(
  { site, course }: Sources,
  lesson: Lesson,
  step: string | undefined,
  command: CommandNode,
): Promise<boolean> {
  const { line, host = firstHost(lesson) } = command;
  const samples = await Promise.all(
    Object.entries(lesson.steps.find(({ id }) => id === step)?.outputs ?? {})
      .filter(([, { run }]) => endsWithCommand(lesson, run, { host, line }))
      .map(([name]) => site.output(lesson.id, step!, name)),
  );
  return course.meansToFail(lesson, step, line) || showsFailure({ sample: samples.flat().map(textOfLine) });
}
