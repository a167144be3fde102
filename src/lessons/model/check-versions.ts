import type { Input, ScriptLine } from '../../lab/index.ts';
import { steady } from '../checks/definitions/combinations.ts';
import type { Predicate } from '../checks/predicate.ts';
import type { Step } from './schema.ts';

/*
 * A check that is added to a published step has a `since`, and work that began without it is graded without it. If a
 * step's checks are replaced, it keeps the former ones for such work. So a
 * script says with which version of its checks each step began, in a mark just before the step's own. Version 1 has none.
 */

type Versioned = Pick<Step, 'checks' | 'formerChecks'>;

/** The mark that goes before the step's, if it needs one. */
export function versionMark({ checks, formerChecks = [] }: Versioned): Input | undefined {
  const version = Math.max((formerChecks.at(-1)?.version ?? 0) + 1, ...checks.map(({ since = 1 }) => since));
  return version > 1 ? { type: 'mark', name: `checks ${version}` } : undefined;
}

function checksIn(checks: readonly Predicate[], version: number): Predicate[] {
  return checks
    .filter(({ since = 1 }) => since <= version)
    .map((check) => {
      const { type, parts = [], seconds = 0 } = check.combination ?? {};
      return type === 'steady' ? steady(checksIn(parts, version), seconds) : check;
    });
}

/**
 * A step with the checks that it had when it began in a script.
 * @param before the lines before the step's mark
 */
export function asBegun<T extends Versioned>(step: T, before: readonly ScriptLine[]): T {
  const marks = before.flatMap(({ input }) => (input.type === 'mark' ? input.name : []));
  const [, version = 1] = /^checks (\d+)$/.exec(marks.at(-1) ?? '') ?? [];
  const { checks } = step.formerChecks?.find((former) => former.version >= Number(version)) ?? step;
  return { ...step, checks: checksIn(checks, Number(version)) };
}
