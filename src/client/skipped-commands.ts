import type { ScriptLine } from '../lab/index.ts';
import { asCommand } from '../lessons/model/actions.ts';
import { fileSavedBy } from '../shell/file-command.ts';
import type { Lesson, Step } from '../lessons/model/schema.ts';
import { effectOf } from '../shell/command-effect.ts';
import { kindOf, onOneLine } from '../shell/command-kind.ts';
import { statementsIn } from '../shell/simple-commands.ts';
import { leadingDocker } from '../shell/invocations.ts';
import type { Moment } from './moments.ts';
import { markedStep, stepsIn } from './script.ts';

/* A step without checks is solved on arrival, so only the script tells whether its commands have run. */

export interface SkippedCommand {
  readonly step: Step;
  readonly line: string;
}

/** The mark of a learner who goes on without the commands that they've skipped so far. */
export const ignoreMark = 'skipped ignored';

const isChange = (line: string): boolean => effectOf(line) === 'changed';

/** The commands of a step's solution that change something, without the time limit that its text doesn't show. */
const changesOf = (lesson: Lesson, { solution }: Step): string[] =>
  solution.flatMap((action) => asCommand(lesson, action)?.line.replace(/^timeout \d+ /, '') ?? []).filter(isChange);

/** The steps without checks that the learner has left since they last met a goal or chose to go on. */
function passedSteps(lesson: Lesson, lines: readonly ScriptLine[]): Step[] {
  const settledAt = lines.findLastIndex(
    ({ input }) => markedStep(input, 'goal') !== undefined || (input.type === 'mark' && input.name === ignoreMark),
  );
  const from = lines.findLastIndex(({ input }, i) => i < settledAt && markedStep(input, 'step') !== undefined);
  const passed = stepsIn(lines.slice(Math.max(from, 0))).slice(0, -1);
  const prepared = new Set(lines.flatMap(({ input }) => (input.type === 'exec' ? input.id.replace(/\.\d+$/, '') : [])));
  return lesson.steps.filter(({ id, checks }) => checks.length === 0 && passed.includes(id) && !prepared.has(id));
}

/** The first command of an earlier step that changes something, and for which the learner has entered none of its kind. */
export function skippedCommand(
  lesson: Lesson,
  lines: readonly ScriptLine[],
  moments: readonly Moment[],
): SkippedCommand | undefined {
  const entered = moments.flatMap(({ kind, text }) => (kind === 'command' ? onOneLine(text) : []));
  // One command of the lesson doesn't stand in for another.
  const known = new Set(lesson.steps.flatMap((step) => changesOf(lesson, step)).map(onOneLine));
  const ownKinds = entered
    .filter((line) => !known.has(line))
    .flatMap(statementsIn)
    .map(kindOf);
  const written = lines.flatMap(({ input }) => (input.type === 'file.write' ? input.path : []));
  const hasRun = (line: string): boolean => {
    const name = fileSavedBy(line)?.path.split('/').at(-1);
    if (name === undefined) return take(entered, onOneLine(line)) || take(ownKinds, kindOf(line));
    // A file may also come from an editor.
    return [...written, ...entered].some((text) => text.includes(name) && !leadingDocker(text));
  };
  return passedSteps(lesson, lines)
    .flatMap((step) => changesOf(lesson, step).map((line) => ({ step, line })))
    .find(({ line }) => !hasRun(line));
}

/** Removes an item, so that it counts only once. Returns whether it was there. */
function take(list: string[], item: string): boolean {
  const index = list.indexOf(item);
  if (index >= 0) list.splice(index, 1);
  return index >= 0;
}
