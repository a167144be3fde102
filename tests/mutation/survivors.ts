import { second } from '../../src/lab/time.ts';
import { perform, solve, type Action, type Lesson, type Step } from '../../src/lessons/index.ts';
import type { StepLabs } from '../../src/lessons/run/checkpoints.ts';
import { UnendedError, type LabWork, type LocalLab } from '../../src/lessons/run/local-lab.ts';
import { mutantsOf, type Kind, type Mutant } from './mutants.ts';

/** How much longer than the solution a mutant may take. */
const grace = 20 * second;
/** Time for the managers to notice that a node is gone, and for a challenge to stay healthy afterwards. */
const removalSpan = 60 * second;

/** Whether the page would tick the step at any moment, for someone who guesses the answers to its questions. */
function* passes(
  lesson: Lesson,
  step: Step,
  lab: LocalLab,
  actions: readonly Action[],
  span: number,
): LabWork<boolean> {
  const end = lab.lab.now + span;
  let hasPassed = false;
  const watch = (): boolean =>
    (hasPassed ||= step.checks.every(({ question }, i) => question ?? lab.tracker.standing.verdicts[i]!.met));
  lab.lab.output.subscribe(() => void watch());
  for (const [i, action] of actions.entries())
    try {
      if (!watch()) yield* lab.run(perform(lesson, [action], `mutant${i}`, lab.view), span);
    } catch (error) {
      // A learner goes on after a command that hangs.
      if (!(error instanceof UnendedError)) throw error;
    }
  yield* lab.advance(Math.max(grace, end - lab.lab.now), watch);
  return watch();
}

/** Tries a step's mutants of some kinds, and returns those that still solve the step. */
export function* survivorsOf(
  lesson: Lesson,
  step: Step,
  labs: StepLabs,
  kinds: readonly Kind[],
): LabWork<{ tried: Mutant[]; survivors: Mutant[] }> {
  const solved = yield* labs.at(step);
  const { lab } = solved;
  const mutants = mutantsOf(lesson, step, solved.view, (host, path) =>
    lab.file(host, path.replace(/^(~\/|(?!\/))/, '/root/')),
  ).filter(({ kind }) => kinds.includes(kind));
  if (mutants.length === 0) return { tried: [], survivors: [] };
  const start = lab.now;
  yield* solved.run(solve(lesson, step, solved.view));
  const span = lab.now - start + grace;
  const survivors: Mutant[] = [];
  for (const mutant of mutants) {
    const patience = mutant.kind === 'removal' ? removalSpan : span;
    if (yield* passes(lesson, step, yield* labs.at(step), mutant.actions, patience)) survivors.push(mutant);
  }
  return { tried: mutants, survivors };
}
