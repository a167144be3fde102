import { advanceTo } from '../lab/index.ts';
import { prove, type Problem } from '../lessons/exercise/prove.ts';
import type { LabWork } from '../lessons/local-lab.ts';
import type { Lesson, Step } from '../lessons/schema.ts';
import type { Folder } from './folder.ts';
import { openYaml } from './lab/lab-file.ts';
import { Mistakes } from './mistakes.ts';
import { testStep, type Failure } from './prove-tests.ts';
import type { Path } from './yaml-file.ts';

/**
 * Works through a lesson, or a challenge as one, as a learner would. Then runs its tests and outputs.
 * @throws CourseError if a set-up or a test fails, or a step is solved on arrival or not by its solution
 */
export async function proveLesson(lesson: Lesson, folder: Folder): Promise<void> {
  const mistakes = new Mistakes();
  const report = (file: string, path: Path, message: string): void =>
    openYaml(folder, file, mistakes).report(path, message);

  for (const problem of await finish(prove({ lesson, run: [] }))) report('lab.yaml', ...explain(problem, lesson));
  mistakes.throwIfAny();

  for (const step of lesson.steps)
    for (const failure of await finish(testStep(lesson, step)))
      report(...placeOf(failure, lesson, step), failure.message);
  mistakes.throwIfAny();
}

/** Runs work on labs to its end. It pauses wherever the emulator has to load a part of its code. */
export async function finish<T>(work: LabWork<T>): Promise<T> {
  let next = work.next();
  for (; !next.done; next = work.next()) await advanceTo(next.value, next.value.now);
  return next.value;
}

/**
 * Where in `lab.yaml` a problem is, and its message. It points at the whole list, because one entry there can become
 * several checks, the lesson's files add actions to its set-up, and a solution may come from the text.
 */
function explain({ place, what }: Problem, { steps, setup, kind }: Lesson): [Path, string] {
  const [, index, list = 'setup', item] = /^(?:steps\[(\d+)\]\.)?(\w+)(?:\[(\d+)\])?$/.exec(place) ?? [];
  const step = index === undefined ? undefined : steps[Number(index)];
  const action = (list === 'solution' ? step?.solution : step ? step.setup : setup)?.[Number(item)];
  const line = typeof action === 'object' && 'line' in action ? action.line : action;
  const subject = list === 'checks' || typeof line !== 'string' ? list : `${list} \`${line}\``;
  if (!step || kind === 'challenge') return [[list === 'solution' ? 'solutions' : list], `${subject}: ${what.en}`];
  return [['steps', step.id, list], `step "${step.id}", ${subject}: ${what.en}`];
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
