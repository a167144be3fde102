import type { Service, Task } from '../../emulator/swarm/objects.ts';
import { inquiry, type Cause, type Inquiry } from './cause.ts';
import { attemptBehind, errorsEvent, recurringErrors } from './causes/logs.ts';
import { lastFailedCall } from './causes/reachability.ts';
import { whyRefused } from './causes/refusals.ts';
import { whyCall } from './causes/requests.ts';
import { suspects } from './causes/suspects.ts';
import type { Past } from './past.ts';
import type { Facts } from './types.ts';

/* Trouble that Swarm doesn't see, because the tasks keep running. */

/** The errors that the first of some tasks to have any keeps logging, and what's behind them. */
function whyLogging(past: Past, tasks: readonly Task[]): Cause[] {
  const errors = tasks
    .map(({ id }) => recurringErrors(past, past.last('container', id)?.about ?? ''))
    .find((each) => each.length > 0);
  const last = errors?.at(-1);
  if (!errors || !last) return [];
  const then = past.at(last);
  const attempt = attemptBehind(past, last);
  const causes = !attempt
    ? suspects(then, [last.about], last.line).filter(({ event }) => event?.kind !== 'service.created')
    : attempt.kind === 'api'
      ? whyRefused(then, attempt)
      : [whyCall(then, attempt)];
  return [errorsEvent(past, errors, causes)];
}

/** A recent request that failed, and errors in the log. Undefined if these running tasks of a service have neither. */
export function aboutFailures(past: Past, service: Service, tasks: readonly Task[], facts: Facts): Inquiry | undefined {
  const call = lastFailedCall(past, service, tasks);
  const errors = whyLogging(past, tasks);
  if (call)
    return inquiry('running.request', { ...facts, target: `${call.to}:${call.port}` }, whyCall(past, call), ...errors);
  return errors.length > 0 ? inquiry('running.errors', facts, ...errors) : undefined;
}
