import type { Answer } from '../../../src/bin/shared/transcript.ts';
import type { AnsweredStep } from './scenario.ts';

/* Compares how a step ended and how long it took. */

/**
 * The longer of two durations may be this many times the shorter one, plus these seconds. That allows for a busy
 * recording machine, but not for a missing restart delay, grace period or election.
 */
const tolerance = { factor: 1.5, seconds: 3 };

const similar = (a: number, b: number): boolean =>
  Math.max(a, b) <= tolerance.factor * Math.min(a, b) + tolerance.seconds;

function outcome({ cut_short, met, exit }: AnsweredStep | Answer): string {
  // The exit status of a command that hung only says how it was stopped.
  if (cut_short) return 'hangs';
  if (met !== undefined) return met ? 'the wait succeeds' : 'the wait times out';
  return `exit ${exit}`;
}

/** The differences in outcome and, if `timed`, in duration: the recording with -, the emulator with +. */
export function outcomeDifferences(step: AnsweredStep, answer: Answer | undefined, timed: boolean): string[] {
  const [theirs, ours] = [outcome(step), answer ? outcome(answer) : 'no answer'];
  if (theirs !== ours) return [`- ${theirs}`, `+ ${ours}`];
  if (!timed || step.took === undefined || answer?.took === undefined || similar(step.took, answer.took)) return [];
  return [`- took ${step.took} s`, `+ took ${answer.took} s`];
}
