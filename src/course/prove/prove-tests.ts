import { withDrillsFor, withoutDrills } from '../../lessons/model/drills.ts';
import type { StepLabs } from '../../lessons/run/checkpoints.ts';
import { UnendedError, type CommandResult, type LabWork, type LocalLab } from '../../lessons/run/local-lab.ts';
import { outputsOf } from '../../lessons/run/outputs.ts';
import type { Action, Expectation, Lesson, NearMiss, Step } from '../../lessons/model/schema.ts';
import { perform, solve } from '../../lessons/run/walkthrough.ts';

/** A case of a step that failed: the list that it is in, its key there, and what went wrong. */
export interface Failure {
  readonly list: 'alternatives' | 'nearMisses' | 'expects' | 'outputs';
  readonly key: string | number;
  readonly message: string;
}

/** How long a near miss is watched after its last action, in virtual microseconds. */
const watched = 20_000_000;

/** One alternative or near miss by its index, or all claims or outputs of a step. */
export type Test =
  | { readonly list: 'alternatives' | 'nearMisses'; readonly index: number }
  | { readonly list: 'expects' | 'outputs' };

export const testsOf = (step: Step): Test[] => [
  ...(['alternatives', 'nearMisses'] as const).flatMap((list) =>
    (step[list] ?? []).map((_, index) => ({ list, index })),
  ),
  ...(['expects', 'outputs'] as const).flatMap((list) => (step[list] ? { list } : [])),
];

/** The lesson's solutions must be known to work. */
export function* runTest(lesson: Lesson, step: Step, test: Test, labs: StepLabs): LabWork<Failure[]> {
  const failures: Failure[] = [];
  function* attempt(key: Failure['key'], work: LabWork<string | undefined>): LabWork<void> {
    try {
      const message = yield* work;
      if (message !== undefined) failures.push({ list: test.list, key, message });
    } catch (error) {
      if (!(error instanceof UnendedError)) throw error;
      failures.push({ list: test.list, key, message: error.what.en });
    }
  }
  if (test.list === 'alternatives')
    yield* attempt(test.index, testAlternative(lesson, step, yield* labs.at(step), step.alternatives![test.index]!));
  else if (test.list === 'nearMisses')
    yield* attempt(test.index, testNearMiss(lesson, step, labs, step.nearMisses![test.index]!));
  else if (test.list === 'outputs')
    for (const name of Object.keys(step.outputs!)) yield* attempt(name, testOutput(lesson, step, name));
  else {
    // The claims for the end of a step share a lab, so that one can prepare the next.
    let solved: LocalLab | undefined;
    for (const [i, claim] of step.expects!.entries()) {
      const lab = claim.at === 'start' ? yield* labs.at(step) : (solved ??= yield* labAfter(lesson, step, labs));
      yield* attempt(i, testClaim(lesson, lab, claim, `claim${i}`));
    }
  }
  return failures;
}

function* labAfter(lesson: Lesson, step: Step, labs: StepLabs): LabWork<LocalLab> {
  const lab = yield* labs.at(withoutDrills(step));
  yield* lab.run(solve(lesson, step, lab.view));
  return lab;
}

function* testAlternative(
  lesson: Lesson,
  step: Step,
  lab: LocalLab,
  actions: readonly Action[],
): LabWork<string | undefined> {
  yield* lab.run(solve(lesson, step, lab.view, actions));
  const { standing } = lab.tracker;
  const missing = standing.verdicts.find((verdict) => !verdict.met);
  return missing && `This doesn't solve the step. ${missing.message?.en ?? ''}`.trim();
}

/** A message as the learner reads it: without the backticks around code. */
export const withoutMarkup = (message: string): string => message.replaceAll('`', '');

/** One check that fails is proof enough, so the other drills only run if that one doesn't. */
function* testNearMiss(lesson: Lesson, step: Step, labs: StepLabs, miss: NearMiss): LabWork<string | undefined> {
  const reduced = withDrillsFor(step, miss.unmet);
  const message = yield* tryNearMiss(lesson, reduced, yield* labs.at(reduced), miss);
  if (message === undefined || reduced.checks.length === step.checks.length) return message;
  return yield* tryNearMiss(lesson, step, yield* labs.at(step), miss);
}

function* tryNearMiss(lesson: Lesson, step: Step, lab: LocalLab, miss: NearMiss): LabWork<string | undefined> {
  // The page marks a step as solved for good at the first moment when its checks hold.
  let wasSolved = false;
  const watch = (): boolean => (wasSolved ||= lab.tracker.standing.met);
  lab.lab.output.subscribe(() => void watch());
  yield* lab.run(perform(lesson, miss.actions, 'attempt', lab.view));
  yield* lab.advance(watched, watch);
  const unmet = step.checks.findIndex(({ name }) => name === miss.unmet);
  // Tasks that keep crashing may all happen to be running just now.
  yield* lab.advance(watched, () => watch() || !lab.tracker.standing.verdicts[unmet]!.met);
  if (watch()) return 'This solves the step, at least for a moment. Add a check that rules it out.';
  const verdict = lab.tracker.standing.verdicts[unmet]!;
  if (verdict.met) return 'The check in "unmet" holds after these actions. Name one that fails.';
  const isAsExpected = !miss.message || withoutMarkup(miss.message.en) === withoutMarkup(verdict.message?.en ?? '');
  return isAsExpected ? undefined : `The check says "${verdict.message?.en ?? ''}" instead of this message.`;
}

function* testClaim(lesson: Lesson, lab: LocalLab, claim: Expectation, id: string): LabWork<string | undefined> {
  const [result] = (yield* lab.run(perform(lesson, [claim.run], id, lab.view))) as [CommandResult];
  const printed = (text: string): string => JSON.stringify(text.trim().slice(0, 200));
  for (const stream of ['stdout', 'stderr'] as const)
    if (!result[stream].includes(claim[stream] ?? '')) return `Its ${stream} is ${printed(result[stream])}.`;
  return result.exit === (claim.exit ?? 0) ? undefined : `It exits with ${result.exit}: ${printed(result.stderr)}.`;
}

function* testOutput(lesson: Lesson, step: Step, name: string): LabWork<string | undefined> {
  const source = step.outputs![name]!;
  const lines = (yield* outputsOf(lesson, { ...step, outputs: { [name]: source } })).get(name) ?? [];
  const text = lines.map(({ parts }) => parts.map((part) => part.text).join('')).join('\n');
  if (/^…?$/.test(text)) return source.keep ? '"keep" matches no line of the output.' : 'The command prints nothing.';
  if (/^bash: .*: command not found$/.test(text)) return text;
  return source.mark && !lines.some(({ marked }) => marked) ? '"mark" matches no line that is shown.' : undefined;
}
