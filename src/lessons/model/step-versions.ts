import type { Input, ScriptLine } from '../../lab/index.ts';
import { steady } from '../checks/definitions/combinations.ts';
import type { Predicate } from '../checks/predicate.ts';
import type { Lesson, RemovedStep, Step } from './schema.ts';

/*
 * Work is graded by the checks that its step had when it began. Authors say how a lesson has changed in several ways: a
 * step's `was`, the lesson's `removed`, a check's `since`, and former checks. They all become one list of versions.
 *
 * A script says with which version each step began, in a mark just before the step's own. Version 1 has none.
 */

type Versioned = Pick<Step, 'checks' | 'formerChecks'>;

/** A step as it once was. */
interface StepVersion {
  /** The ID that it had. */
  readonly id: string;
  readonly version: number;
  /** It has the ID under which its work counts today. */
  readonly step: Step | RemovedStep;
}

const latestVersion = ({ checks, formerChecks = [] }: Versioned): number =>
  Math.max((formerChecks.at(-1)?.version ?? 0) + 1, ...checks.map(({ since = 1 }) => since));

/** The mark that goes before the step's, if it needs one. */
export function versionMark(step: Versioned): Input | undefined {
  const version = latestVersion(step);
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

/** Every version of every step that a lesson has had. Those of one step are oldest first. */
function versionsOf({ steps, removed = [] }: Lesson): StepVersion[] {
  const current = steps.flatMap((step) =>
    Array.from({ length: latestVersion(step) }, (_, i) => i + 1).flatMap((version) => {
      const { checks } = step.formerChecks?.find((former) => former.version >= version) ?? step;
      const earlier = { ...step, checks: checksIn(checks, version) };
      return [step.id, step.was ?? []].flat().map((id) => ({ id, version, step: earlier }));
    }),
  );
  return [...removed.map((step) => ({ id: step.id, version: 1, step })), ...current];
}

const markAt = (lines: readonly ScriptLine[], index: number): string => {
  const input = lines[index]?.input;
  return input?.type === 'mark' ? input.name : '';
};

/** The step that begins at a line of a script, with the checks that it had then; undefined if none begins there. */
export function stepBegunAt(
  lesson: Lesson,
  lines: readonly ScriptLine[],
  index: number,
): Step | RemovedStep | undefined {
  const [, id] = /^step (.+)$/s.exec(markAt(lines, index)) ?? [];
  if (id === undefined) return undefined;
  const before = lines.findLastIndex(({ input }, i) => i < index && input.type === 'mark');
  const [, version = 1] = /^checks (\d+)$/.exec(markAt(lines, before)) ?? [];
  const all = versionsOf(lesson).filter((each) => each.id === id);
  return (all.findLast((each) => each.version <= Number(version)) ?? all[0])?.step;
}
