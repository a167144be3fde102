import { restartsHost, runsUntilStopped } from '../../blocks/commands.ts';
import { advanceTo } from '../../lab/index.ts';
import { prove, solvedBefore, type Problem } from '../../lessons/formats/exercise/prove.ts';
import { proveFaults } from '../../lessons/formats/exercise/prove-faults.ts';
import { endless, type LabWork } from '../../lessons/run/local-lab.ts';
import { reviewTasks } from '../../lessons/model/review-task.ts';
import type { Lesson, ShownBlock, Step } from '../../lessons/model/schema.ts';
import { startOf } from '../../lessons/model/starts.ts';
import type { Folder } from '../files/folder.ts';
import { Mistakes } from '../mistakes.ts';
import { reopenLab } from '../read/lab-yaml.ts';
import { dockerCommandsIn } from '../../shell/invocations.ts';
import { adviceOnTask } from './prove-blocks.ts';
import { missingRun } from '../read/shown-commands.ts';
import type { Path, YamlFile } from '../files/yaml-file.ts';

/**
 * Works through a lesson, or a challenge as one, as a learner would.
 * @throws CourseError if a set-up fails, or a step is solved on arrival or not by its solution
 */
export async function proveSolutions(lesson: Lesson, folder: Folder): Promise<void> {
  const mistakes = new Mistakes();
  for (const problem of await finish(prove({ lesson, run: [] }))) {
    const captions = captionsOf(problem, lesson);
    for (const { file, line } of captions) mistakes.add({ file: folder.pathOf(file), line, message: unshownCaption });
    if (captions.length > 0) continue;
    const { path, message, command, step } = explain(problem, lesson);
    const yaml = reopenLab(folder, mistakes, startOf(lesson.start));
    const isShown = command !== undefined && path.at(-1) === 'solution' && valueAt(yaml, path) === undefined;
    const buttons = isShown ? buttonsFor(command, step) : [];
    for (const { file, line } of buttons) mistakes.add({ file: folder.pathOf(file), line, message });
    if (buttons.length === 0) yaml.report([...path, ...indexOf(command, valueAt(yaml, path))], message);
    if (step && problem.what !== solvedBefore && path.at(-1) !== 'setup')
      for (const { file, line } of blocksLeftOut(lesson, step, yaml))
        mistakes.add({ file: folder.pathOf(file), line, message: missingRun });
    // The later problems would only be the consequences of a service that can't start.
    if (problem.taskError !== undefined) break;
  }
  mistakes.throwIfAny();
}

/** The problems of the faults and the variants of a lesson's steps. */
export async function proveVariants(lesson: Lesson): Promise<{ path: Path; message: string }[]> {
  const problems = (await finish(proveFaults(lesson))).map(({ step, ...problem }): { path: Path; message: string } => ({
    path: ['steps', step.id, 'faults', step.fault!],
    message: `With the fault "${step.fault!}", ${explain(problem, problem.lesson).message}`,
  }));
  for (const step of lesson.steps.filter(({ variants }) => variants))
    for (const [i, task] of reviewTasks(lesson, step).entries()) {
      // The variant's own ID is ours, so the author wouldn't know it.
      const name = `step "${step.id}", variant ${i + 1}`;
      for (const problem of await finish(prove({ lesson: task, run: [] })))
        problems.push({ path: ['steps', step.id, 'variants', i], message: explain(problem, task, name).message });
    }
  return problems;
}

/** Runs work on labs to its end. It pauses wherever the emulator has to load a part of its code. */
export async function finish<T>(work: LabWork<T>): Promise<T> {
  let next = work.next();
  for (; !next.done; next = work.next()) await advanceTo(next.value, next.value.now);
  return next.value;
}

/**
 * Which list of `lab.yaml` a problem belongs to, and its message. Positions in the lesson's own lists are of no use: one
 * entry can become several checks, the lesson's files add actions to its set-up, and a solution may come from the text.
 */
function explain({ place, what, taskError }: Problem, { steps, setup, kind }: Lesson, stepName?: string): Explanation {
  const [, index, list = 'setup', item] = /^(?:steps\[(\d+)\]\.)?(\w+)(?:\[(\d+)\]|\..+)?$/.exec(place) ?? [];
  const step = index === undefined ? undefined : steps[Number(index)];
  const action = (list === 'solution' ? step?.solution : step ? step.setup : setup)?.[Number(item)];
  const line = typeof action === 'object' && 'line' in action ? action.line : action;
  const subject = list === 'checks' || typeof line !== 'string' ? list : `${list} \`${line}\``;
  const command = list !== 'checks' && typeof line === 'string' ? line : undefined;
  const cause = taskError === undefined ? '' : `\n  ${taskError}.${adviceOnTask(taskError)}`;
  const reason = what.en + (what === endless ? adviceOnHanging(command ?? '') : '') + cause;
  if (!step || kind === 'challenge')
    return { path: [list === 'solution' ? 'solutions' : list], message: `${subject}: ${reason}`, command };
  return {
    path: ['steps', step.id, ...(step.fault !== undefined && list !== 'checks' ? ['faults', step.fault] : []), list],
    message: `${stepName ?? `step "${step.id}"`}, ${subject}: ${reason}`,
    command,
    step,
  };
}

/** The sentences that follow "does not end"; empty if the command doesn't tell why. */
function adviceOnHanging(command: string): string {
  const waitsFor = (...names: string[]): boolean =>
    dockerCommandsIn(command, ...names).some(({ has }) => !has('-d', '--detach'));
  if (waitsFor('service create', 'service update', 'service scale', 'service rollback'))
    return ". It waits until the service's tasks are running. If they aren't meant to start, add -d.";
  if (waitsFor('run', 'compose up')) return '. Add -d to run it in the background.';
  if (restartsHost(command))
    return '. Its shell goes down with the host, so use the actions "power: off" and "power: on".';
  return runsUntilStopped(command)
    ? '. Nobody is there to press Ctrl+C, so remove it, or put "timeout 10" before it.'
    : '';
}

/** The blocks without `run` that may be why a step fails: its own, and those of earlier steps that nothing checks. */
const blocksLeftOut = ({ steps }: Lesson, failed: Step, yaml: YamlFile): ShownBlock[] =>
  [...steps.slice(0, steps.indexOf(failed)).filter(({ checks }) => checks.length === 0), failed]
    .filter(({ id }) => valueAt(yaml, ['steps', id, 'solution']) === undefined)
    .flatMap(({ blocks = [] }) => blocks.flat().filter((block) => 'lacksRun' in block));

interface Explanation {
  readonly path: Path;
  readonly message: string;
  /** The command that failed, if one did. */
  readonly command: string | undefined;
  readonly step?: Step;
}

const valueAt = ({ value }: YamlFile, path: Path): unknown =>
  path.reduce((parent, key) => (parent as Record<PropertyKey, unknown> | undefined)?.[key], value);

/** The position of a command in a list of actions, as the end of a path. */
function indexOf(command: string | undefined, actions: unknown): number[] {
  const lines = Array.isArray(actions) && command !== undefined ? (actions as (string | { run?: string })[]) : [];
  const index = lines.findIndex((action) => (typeof action === 'string' ? action : action.run) === command);
  return index < 0 ? [] : [index];
}

const unshownCaption =
  "This caption never shows during the step's solution. Its check never holds, or a later caption's holds too.";

/** If a problem is about a caption, its place in each text of its step. */
function captionsOf({ place }: Problem, { steps }: Lesson): ShownBlock[] {
  const [, index, id] = /^steps\[(\d+)\]\.captions\.(.+)$/.exec(place) ?? [];
  return (steps[Number(index)]?.blocks ?? []).flat().filter((block) => 'caption' in block && block.caption === id);
}

/** The place of a command in each text of a step. */
const buttonsFor = (command: string, step: Step | undefined): ShownBlock[] =>
  (step?.blocks ?? []).flatMap(
    (blocks) =>
      blocks.find((block) => block.part === 'body' && 'command' in block && block.command.line === command) ?? [],
  );
