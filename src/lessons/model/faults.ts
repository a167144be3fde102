import type { Text } from '../../i18n/text.ts';
import type { Input, ScriptLine } from '../../lab/index.ts';
import { defaultHint } from './hints.ts';
import type { Fault, Lesson, Step } from './schema.ts';

/*
 * A step can have several faults under one goal. As it's loaded, it has the first. The page draws one when the step
 * begins, and a mark says which, so that whoever replays the script sees the same step.
 */

/** A step with one of its faults. An unknown one, which its author has since removed, leaves it as it is. */
export function withFault(step: Step, id: string | undefined): Step {
  const fault = step.faults?.find((each) => each.fault === id);
  if (!fault || id === step.fault) return step;
  const current = step.faults!.find((each) => each.fault === step.fault)!;
  const shared = Object.entries(step).filter(([key]) => !Object.hasOwn(current, key));
  return { ...(Object.fromEntries(shared) as unknown as Step), ...fault };
}

/** @param faults by the ID of their step */
export function withFaults(lesson: Lesson, faults: Readonly<Record<string, string>> = {}): Lesson {
  const steps = lesson.steps.map((step) => withFault(step, faults[step.id]));
  return steps.every((step, i) => step === lesson.steps[i]) ? lesson : { ...lesson, steps };
}

/** A lesson as it is with each fault that it doesn't have as it's loaded. */
export const withOtherFaults = (lesson: Lesson): { lesson: Lesson; step: Step }[] =>
  lesson.steps.flatMap(({ id, faults = [] }, i) =>
    faults.slice(1).map(({ fault }) => {
      const varied = withFaults(lesson, { [id]: fault });
      return { lesson: varied, step: varied.steps[i]! };
    }),
  );

export const faultMark = ({ id, fault }: Step): Input | undefined =>
  fault === undefined ? undefined : { type: 'mark', name: `fault ${id} ${fault}` };

/** The faults that were drawn in some lines of a script, by the ID of their step. */
export const faultsIn = (lines: readonly Pick<ScriptLine, 'input'>[]): Record<string, string> =>
  Object.fromEntries(
    lines.flatMap(({ input }) => {
      const [, step, fault] = (input.type === 'mark' && /^fault (\S+) (\S+)$/.exec(input.name)) || [];
      return step === undefined ? [] : [[step, fault!]];
    }),
  );

/** What an author writes about a fault, or about all of a step's. */
interface Written<Action> {
  readonly setup: readonly Action[];
  readonly hints: readonly Text[];
  readonly found?: string | undefined;
}

export interface WrittenFault<Action> extends Written<Action> {
  readonly id: string;
  readonly solution: readonly Action[];
  readonly cause?: Text | undefined;
}

export type FaultOf<Action> = Omit<Fault, 'setup' | 'solution' | 'alternatives' | 'nearMisses' | 'expects'> & {
  readonly setup: readonly Action[];
  readonly solution: readonly Action[];
};

/** The fields that give a step its faults. Each one's set-up and hints follow the step's own. */
export function faultFields<Action>(
  step: Written<Action>,
  written: readonly WrittenFault<Action>[],
): FaultOf<Action> & { faults: FaultOf<Action>[] } {
  const faults = written.map(({ id, setup, solution, hints, found = step.found, cause }): FaultOf<Action> => {
    const [hint, secondHint] = [...step.hints, ...hints];
    return {
      fault: id,
      setup: [...step.setup, ...setup],
      solution,
      hint: hint ?? defaultHint,
      ...(!hint && { hasNoOwnHint: true }),
      ...(secondHint && { secondHint }),
      ...(found !== undefined && { found }),
      ...(cause && { cause }),
    };
  });
  return { ...faults[0]!, faults };
}

/** The number that an address or an attribute gives for everyone's fault; undefined if it's none from 1 up. */
export const faultNumberIn = (text: string | null): number | undefined =>
  /^[1-9]\d{0,5}$/.test(text ?? '') ? Number(text) : undefined;
