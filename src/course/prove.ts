import { advanceTo } from '../lab/index.ts';
import { prove, type Problem } from '../lessons/exercise/prove.ts';
import type { Lesson } from '../lessons/schema.ts';
import { openYaml } from './lab/lab-file.ts';
import { Mistakes } from './mistakes.ts';
import type { Path } from './yaml-file.ts';

/**
 * Works through a lesson, or a challenge as one, as a learner would.
 * @throws CourseError if a set-up fails, or a step is solved on arrival or not by its solution
 */
export async function proveLesson(lesson: Lesson, folder: string): Promise<void> {
  const work = prove({ lesson, run: [] });
  let next = work.next();
  // The coroutine waits wherever the emulator has to load a part of its code.
  for (; !next.done; next = work.next()) await advanceTo(next.value, next.value.now);

  const mistakes = new Mistakes();
  for (const problem of next.value) openYaml(folder, 'lab.yaml', mistakes).report(...explain(problem, lesson));
  mistakes.throwIfAny();
}

/**
 * Where in `lab.yaml` a problem is, and its message. It points at the whole list, because one entry there can become
 * several checks, and the lesson's files add actions to its set-up.
 */
function explain({ place, what }: Problem, { steps, kind }: Lesson): [Path, string] {
  const [, index, list = 'setup', item] = /^(?:steps\[(\d+)\]\.)?(\w+)(?:\[(\d+)\])?$/.exec(place) ?? [];
  const step = index === undefined ? undefined : steps[Number(index)];
  const subject = list === 'checks' ? (item === undefined ? 'checks' : 'check') : `${list} action ${Number(item) + 1}`;
  if (!step || kind === 'challenge') return [[list === 'solution' ? 'solutions' : list], `${subject}: ${what.en}`];
  return [['steps', step.id, list], `step "${step.id}", ${subject}: ${what.en}`];
}
