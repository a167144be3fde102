import { groupBy } from '../../../src/emulator/swarm/group.ts';
import {
  allNodes,
  type DocumentNode,
  type LessonDocument,
  type StepDocument,
} from '../../../src/lessons/model/document.ts';
import type { Action, Command, Lesson, Step } from '../../../src/lessons/index.ts';
import { firstAttempts } from './first-attempts.ts';
import { textsOf } from './generate.ts';
import { withVisitorLoops } from './visitor-loops.ts';

/* A step's text has more commands than its solution: those with which the learner looks around and finds the cause. */

const lineOf = (action: Action): string | undefined =>
  typeof action === 'string' ? action : 'line' in action ? action.line : undefined;

/** The commands of a text, apart from those that open an editor or save a file: the solution writes the file instead. */
const commandsIn = (nodes: readonly DocumentNode[]): Command[] =>
  allNodes(nodes).flatMap((node) =>
    node.type === 'command' && !/^(vi|nano) |<<'END_OF_FILE'/.test(node.line)
      ? { line: node.line, ...(node.host ? { host: node.host } : {}) }
      : [],
  );

/** Whether an action lets a situation come about, rather than being the learner's next command or edit. */
const isEvent = (action: Action): boolean =>
  /^sleep \d+$/.test(lineOf(action) ?? '') ||
  (lineOf(action) === undefined && !(typeof action === 'object' && 'type' in action && action.type === 'file.write'));

/** A step's tests turn off curl's progress meter, which a terminal doesn't show anyway. */
const withMeter = (line: string): string => line.replaceAll('curl -s ', 'curl ');

function withText(step: Step, { body, afterwards }: StepDocument): Step {
  const covered = textsOf(step).map(withMeter);
  const isNew = ({ line }: Command): boolean => !covered.some((other) => other.includes(withMeter(line)));
  const solution = [...step.solution];
  let at = 0;
  for (const command of commandsIn(body)) {
    const found = solution.findIndex((action, i) => i >= at && lineOf(action)?.includes(command.line));
    if (found >= 0) at = found + 1;
    if (!isNew(command)) continue;
    while (at < solution.length && isEvent(solution[at]!)) at++;
    solution.splice(at++, 0, command);
  }
  // One command may build on another, so those of a host are run together.
  const later = groupBy(commandsIn(afterwards).filter(isNew), ({ host }) => host);
  const runs = [...later.values()].map((own) => ({ ...own[0], line: own.map(({ line }) => line).join('; ') }));
  const outputs = Object.fromEntries(runs.map((run, i) => [`afterwards${i + 1}`, { run }]));
  return { ...step, solution, outputs: { ...step.outputs, ...outputs } };
}

/**
 * Adds the commands that only the text has to the steps of a lesson. Each goes into the solution after the command that
 * comes before it in the text, and those of the explanation become outputs.
 */
export function withTextCommands(lesson: Lesson, document: LessonDocument | undefined): Lesson {
  const steps = lesson.steps.map((own) => {
    const step = withVisitorLoops(lesson, own);
    const text = document?.steps.find(({ id }) => id === step.id);
    const solution = firstAttempts[lesson.id]?.[step.id]?.(step.solution) ?? step.solution;
    return text ? withText({ ...step, solution }, text) : step;
  });
  return { ...lesson, steps };
}
