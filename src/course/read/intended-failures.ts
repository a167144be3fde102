import { asCommand } from '../../lessons/model/actions.ts';
import type { Expectation, Lesson, ShellCommand } from '../../lessons/model/schema.ts';

/** A Run button whose command is meant to fail. */
export interface IntendedFailure {
  readonly step: string;
  readonly line: string;
}

/** Whether a test's or an output's `run` ends with a button's command, and so has its exit status. */
export function endsWithCommand(lesson: Lesson, run: Expectation['run'], button: ShellCommand): boolean {
  const [whole, last] = [asCommand(lesson, run)!, asCommand(lesson, button)!];
  return whole.host === last.host && `; ${whole.line}`.endsWith(`; ${last.line}`);
}

const expectsFailure = ({ exit, stderr }: Expectation): boolean => (exit ?? (stderr === undefined ? 0 : 1)) !== 0;

/** The buttons that are marked `fails`, or that a test expects to fail. The lesson must have been read with its tests. */
export const intendedFailuresOf = (lesson: Lesson): IntendedFailure[] =>
  lesson.steps.flatMap(({ id, blocks = [], expects = [] }) =>
    blocks.flat().flatMap((block) => {
      if (!('command' in block)) return [];
      const isExpected = expects.some(
        (each) => expectsFailure(each) && endsWithCommand(lesson, each.run, block.command),
      );
      return block.fails || isExpected ? { step: id, line: block.command.line } : [];
    }),
  );
