import { course } from '../../../src/course/built-in.ts';
import { asCommand } from '../../../src/lessons/model/actions.ts';
import { hasBlanks } from '../../../src/lessons/model/blanks.ts';
import type { DocumentNode } from '../../../src/lessons/model/document.ts';
import type { Lesson, Step } from '../../../src/lessons/model/schema.ts';

/* Counts the steps that can be solved by pressing buttons. Run this file to print their share in each part. */

/** The commands and listings of a text, without those of a folded solution. */
const openBlocks = (nodes: readonly DocumentNode[]): Extract<DocumentNode, { type: 'command' | 'listing' }>[] =>
  nodes.flatMap((node) => {
    if (typeof node === 'string' || (node.type === 'folded' && node.kind === 'solution')) return [];
    if (node.type === 'command' || node.type === 'listing') return node;
    return 'children' in node ? openBlocks(node.children) : [];
  });

/** A blank, a host to choose, a question, an edit and a command that the text doesn't show all take more. */
function needsOnlyButtons(lesson: Lesson, { id, own, checks, solution }: Step): boolean {
  const blocks = openBlocks(course.documents.get(lesson.id)!.en.steps.find((step) => step.id === id)!.body);
  if (own || blocks.some(hasBlanks) || checks.some(({ question }) => question)) return false;
  return solution.every((action) => {
    const line = asCommand(lesson, action)?.line;
    if (line === undefined) return typeof action !== 'object' || !('content' in action);
    return blocks.some((block) => block.type === 'command' && block.line === line);
  });
}

/** Projects have no instructions, so they aren't counted. */
export function buttonSteps(ids: readonly string[]): { buttons: number; all: number } {
  const lessons = course.lessons.filter(({ id, project }) => ids.includes(id) && !project);
  const steps = lessons.flatMap((lesson) => lesson.steps.map((step) => needsOnlyButtons(lesson, step)));
  return { buttons: steps.filter(Boolean).length, all: steps.length };
}

if (import.meta.main) {
  const rows = [
    ...course.parts.map(({ title, lessons }) => [title.en, lessons] as const),
    ['Core route', course.core!] as const,
    ['All', course.lessons.map(({ id }) => id)] as const,
  ];
  for (const [name, ids] of rows) {
    const { buttons, all } = buttonSteps(ids);
    console.log(`${name}: ${buttons} of ${all} (${Math.round((100 * buttons) / all)} %)`);
  }
}
