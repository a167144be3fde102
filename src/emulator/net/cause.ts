import type { Clock } from '../sim/index.ts';
import type { Cause, RequestTag } from './types.ts';

/* Follows which command or request the running code works for. Only the lab reads this: no program acts on it. */

/** The key of a message's cause. As a symbol, it adds nothing to the message's size, and no capture shows it. */
export const CAUSE = Symbol('cause');

export const causeOf = ({ context }: Clock): Cause => context.current ?? {};

/** Sets the cause for the rest of the running coroutine. */
export function setCause({ context }: Clock, cause: Cause): void {
  context.current = cause;
}

/** Gives a cause to the coroutines and processes that `work` starts. */
export function withCause<T>({ context }: Clock, cause: Cause | undefined, work: () => T): T {
  const outer = context.current;
  context.current = cause;
  try {
    return work();
  } finally {
    context.current = outer;
  }
}

/** Identifies a request that the running code is about to make. */
export function newTag(clock: Clock): RequestTag {
  const { command, request: parent } = causeOf(clock);
  return { parent, sentBy: !parent && command?.isRunning ? command.key : undefined };
}
