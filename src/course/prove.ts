import { advanceTo } from '../lab/index.ts';
import { StepLabs } from '../lessons/run/checkpoints.ts';
import { prove, type Problem } from '../lessons/formats/exercise/prove.ts';
import type { LabWork } from '../lessons/run/local-lab.ts';
import { reviewedStep, reviewTasks } from '../lessons/model/review-task.ts';
import type { Lesson, Step } from '../lessons/model/schema.ts';
import type { Folder } from './folder.ts';
import { openYaml } from './lab/lab-file.ts';
import { Mistakes } from './mistakes.ts';
import { testStep, type Failure } from './prove-tests.ts';
import { SourceFile } from './source-file.ts';
import { textFilesIn } from './text/translations.ts';
import type { Path, YamlFile } from './yaml-file.ts';

/**
 * Works through a lesson, or a challenge as one, as a learner would. Then runs its tests and outputs, and solves
 * the variants of its review task.
 * @throws CourseError if a set-up or a test fails, or a step is solved on arrival or not by its solution
 */
export async function proveLesson(lesson: Lesson, folder: Folder): Promise<void> {
  const mistakes = new Mistakes();
  const report = (file: string, path: Path, message: string): void =>
    openYaml(folder, file, mistakes).report(path, message);

  for (const problem of await finish(prove({ lesson, run: [] }))) {
    const { path, message, command, step } = explain(problem, lesson);
    const yaml = openYaml(folder, 'lab.yaml', mistakes);
    if (command === undefined) yaml.report(path, message);
    else if (step && path.at(-1) === 'solution' && valueAt(yaml, path) === undefined)
      reportInText(folder, step, command, message, mistakes);
    else yaml.report([...path, ...indexOf(command, valueAt(yaml, path))], message);
  }
  mistakes.throwIfAny();

  const labs = new StepLabs(lesson, 'proof');
  for (const step of lesson.steps)
    for (const failure of await finish(testStep(lesson, step, labs)))
      report(...placeOf(failure, lesson, step), failure.message);
  for (const { path, message } of await proveVariants(lesson)) report('lab.yaml', path, message);
  mistakes.throwIfAny();
}

/** The problems of the variants of a lesson's review task. */
export async function proveVariants(lesson: Lesson): Promise<{ path: Path; message: string }[]> {
  const step = reviewedStep(lesson);
  if (!step?.variants) return [];
  const problems = [];
  for (const [i, task] of reviewTasks(lesson).entries())
    for (const problem of await finish(prove({ lesson: task, run: [] })))
      problems.push({ path: ['steps', step.id, 'variants', i], message: explain(problem, task).message });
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
function explain({ place, what }: Problem, { steps, setup, kind }: Lesson): Explanation {
  const [, index, list = 'setup', item] = /^(?:steps\[(\d+)\]\.)?(\w+)(?:\[(\d+)\])?$/.exec(place) ?? [];
  const step = index === undefined ? undefined : steps[Number(index)];
  const action = (list === 'solution' ? step?.solution : step ? step.setup : setup)?.[Number(item)];
  const line = typeof action === 'object' && 'line' in action ? action.line : action;
  const subject = list === 'checks' || typeof line !== 'string' ? list : `${list} \`${line}\``;
  const command = list !== 'checks' && typeof line === 'string' ? line : undefined;
  if (!step || kind === 'challenge')
    return { path: [list === 'solution' ? 'solutions' : list], message: `${subject}: ${what.en}`, command };
  return {
    path: ['steps', step.id, list],
    message: `step "${step.id}", ${subject}: ${what.en}`,
    command,
    step: step.id,
  };
}

interface Explanation {
  readonly path: Path;
  readonly message: string;
  /** The command that failed, if one did. */
  readonly command: string | undefined;
  readonly step?: string;
}

const valueAt = ({ value }: YamlFile, path: Path): unknown =>
  path.reduce((parent, key) => (parent as Record<PropertyKey, unknown> | undefined)?.[key], value);

/** The position of a command in a list of actions, as the end of a path. */
function indexOf(command: string, actions: unknown): number[] {
  const lines = Array.isArray(actions) ? (actions as (string | { run?: string })[]) : [];
  const index = lines.findIndex((action) => (typeof action === 'string' ? action : action.run) === command);
  return index < 0 ? [] : [index];
}

/** Reports a command at the place where each language's text has it, or else at its step. */
function reportInText(folder: Folder, step: string, command: string, message: string, mistakes: Mistakes): void {
  for (const name of textFilesIn(folder)) {
    const file = new SourceFile(folder, name, mistakes);
    const lines = file.text.split('\n').map((line) => line.replace(/\\$/, '').trim());
    const start = Math.max(
      0,
      lines.findIndex((line) => line.includes(`id="${step}"`)),
    );
    const at = lines.findIndex(
      (line, i) => i > start && /^(```|~~~).*\brun\b/.test(lines[i - 1]!) && command.startsWith(line),
    );
    file.report((at < 0 ? start : at) + 1, message);
  }
}

function placeOf({ list, key }: Failure, { kind }: Lesson, step: Step): [file: string, Path] {
  if (list === 'outputs') return ['lab.yaml', ['steps', step.id, list, key]];
  if (kind !== 'challenge') return ['tests.yaml', [step.id, list, key]];
  if (list === 'alternatives') return ['lab.yaml', ['solutions']];
  if (list === 'nearMisses') return ['tests.yaml', [list, key]];
  // A challenge's claims are its symptoms, followed by those about a healthy swarm.
  const symptoms = step.expects!.filter(({ at }) => at === 'start').length;
  return ['tests.yaml', Number(key) < symptoms ? ['symptoms', key] : ['healthy', Number(key) - symptoms]];
}
