import type { Co } from '../sim/index.ts';
import { NetError, type Attempt } from './types.ts';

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
