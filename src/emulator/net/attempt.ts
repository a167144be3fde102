import type { Co, Micros } from '../sim/index.ts';
import { NetError, type Flow, type NetFault, type Netns } from './types.ts';

/** A program's use of the network. Unlike an exchange, it's also reported if the program gave up. */
export interface Attempt {
  /** Only HTTP counts as a request. */
  readonly kind: 'request' | 'connection' | 'ping' | 'lookup';
  readonly began: Micros;
  readonly from: Netns;
  /** The ID of the program's space, and the host's PID of its oldest ancestor. The browser has neither. */
  readonly program?: { readonly space: string; readonly ancestor: number };
  /** The name or address as the program gave it. */
  readonly to: string;
  readonly port: number;
  /** The addresses that a lookup found. */
  found?: readonly string[];
  flow?: Flow | undefined;
  /** Undefined if the program gave up. */
  outcome?: 'answered' | NetFault;
  status?: number;
}

/** Reports an attempt when its work ends, unless it's killed. Work without a result has got no answer. */
export function* attempting<T extends object | undefined>(attempt: Attempt, work: Co<T>): Co<T> {
  try {
    const result = yield* work;
    if (result) attempt.outcome = 'answered';
    if (result && attempt.kind === 'request' && 'status' in result) attempt.status = Number(result.status);
    return result;
  } catch (error) {
    if (error instanceof NetError) attempt.outcome = error.fault;
    throw error;
  } finally {
    attempt.from.reportAttempt(attempt);
  }
}
