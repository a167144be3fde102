import { PortTaken } from '../../net/index.ts';
import { ChannelBroken, OverLimit } from '../../sim/index.ts';
import { Errno } from '../errno.ts';
import { Interrupted } from './signals.ts';

/* What an error means for a program that doesn't catch it. */

/** JavaScript's errors for a text or list that is too long. */
const TOO_LONG = /^Invalid (string|array|typed array|count)|^Array buffer allocation|maximum size exceeded/;

/** A broken pipe counts as SIGPIPE. */
export const isSignal = (error: unknown): boolean =>
  error instanceof Interrupted || error instanceof ChannelBroken || (error instanceof Errno && error.code === 'EPIPE');

export const isOutOfMemory = (error: unknown): boolean => error instanceof RangeError && TOO_LONG.test(error.message);

/** The limit that an error reports, if any. Firefox has an error of its own for a stack overflow. */
export function limitIn(error: unknown): OverLimit | undefined {
  if (error instanceof OverLimit) return error;
  const isOverflow = error instanceof Error && /^Maximum call stack size|^too much recursion/.test(error.message);
  return isOverflow ? new OverLimit('depth') : undefined;
}

export function crashReport(error: unknown): [message: string, status: number] {
  if (error instanceof Errno && error.code === 'ENOSPC') return [`write error: ${error.message}`, 1];
  if (error instanceof Errno && error.code === 'EBADF') return [error.message, 1];
  if (error instanceof PortTaken) return [`listen tcp :${error.port}: bind: ${error.message}`, 1];
  const limit = limitIn(error);
  if (limit) return [limit.message, 70];
  return [`internal error: ${String(error)}`, 70];
}
