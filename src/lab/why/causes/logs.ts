import { second, type Micros } from '../../../emulator/sim/index.ts';
import type { Service } from '../../../emulator/swarm/objects.ts';
import type { Cause } from '../cause.ts';
import { hasFailed, type Entry } from '../entries.ts';
import { messageOf } from '../error-lines.ts';
import type { Past } from '../past.ts';
import { tailOf } from '../quotes.ts';

/* The errors that a running program keeps logging. */

/** Lines that are closer together than this are about the same failure. */
const burst = second / 5;
/** Traefik, for one, waits up to 90 seconds between attempts. */
const longestBackoff = 100 * second;

/** Whether a line names a service. Traefik writes `site_blog` as `site-blog`. */
export const mentions = (line: string, { spec }: Service): boolean =>
  new RegExp(`(?<![a-z\\d])${spec.Name.replace(/[^a-z\d]/gi, '[-_.]')}(?![a-z\\d])`, 'i').test(line);

/** How long a program can be quiet without having recovered. One that backs off may wait much longer than last time. */
function patienceFor(gaps: readonly Micros[]): Micros {
  const [shortest, longest] = [Math.min(...gaps), Math.max(...gaps)];
  const usual = 1.5 * longest + second;
  return longest < 1.2 * shortest ? usual : Math.max(usual, Math.min(3 * usual, longestBackoff));
}

type Attempt = Entry<'api' | 'call'>;
const targetOf = (attempt: Attempt): string =>
  attempt.kind === 'api' ? attempt.path : `${attempt.to}:${attempt.port}`;
const isFailure = (attempt: Attempt): boolean => (attempt.kind === 'api' ? !attempt.result?.ok : hasFailed(attempt));

const attemptsOf = (past: Past, container: Entry): Attempt[] =>
  container.steps.filter((step): step is Attempt => /^(api|call)$/.test(step.kind) && past.includes(step));

/** The request, to Docker or over the network, that failed right before a program logged an error. */
export function attemptBehind(past: Past, error: Entry<'logged-error'>): Attempt | undefined {
  const attempt = attemptsOf(past.at(error), past.last('container', error.about)!).at(-1);
  return attempt && isFailure(attempt) ? attempt : undefined;
}

/** Whether what failed has worked since, or a service that the error names has been changed. */
function isSettled(past: Past, error: Entry<'logged-error'>): boolean {
  const attempt = attemptBehind(past, error);
  const attempts = attemptsOf(past, past.last('container', error.about)!);
  const retry = attempt && attempts.findLast((each) => each.result && targetOf(each) === targetOf(attempt));
  if (retry && !isFailure(retry)) return true;
  return past
    .allKnown('service')
    .filter((service) => mentions(error.line, service))
    .some(
      ({ id }) =>
        !past.get('service', id) ||
        past.lastChange('service', id, ({ spec }) => JSON.stringify(spec))!.order > error.order,
    );
}

/** The errors of a container's log, oldest first. Empty unless they recur, and the next one is still to be expected. */
export function recurringErrors(
  past: Past,
  containerId: string,
  matters: (line: string) => boolean = () => true,
): Entry<'logged-error'>[] {
  const errors = past.all('logged-error', containerId).filter(({ line }) => matters(line));
  const gaps = errors
    .slice(1)
    .map(({ at }, n) => at - errors[n]!.at)
    .filter((gap) => gap > burst);
  const last = errors.at(-1);
  if (!last || gaps.length === 0 || past.moment.at - last.at > patienceFor(gaps.slice(-5))) return [];
  return isSettled(past, last) ? [] : errors;
}

/** Notes what `recurringErrors` has found. */
export function errorsEvent(
  past: Past,
  errors: readonly Entry<'logged-error'>[],
  causes: readonly Cause[] = [],
): Cause {
  const last = errors.at(-1)!;
  const { about: id, host } = past.last('container', last.about)!;
  const facts = { container: past.containerName(id), id: id.slice(0, 12), host, line: messageOf(last.line) };
  const lines = errors.slice(-2).map(({ line }) => line);
  const details = { taskId: past.taskIn(id)?.id, quote: tailOf(lines.join('\n')) };
  return past.at(last).event('program.failing', facts, causes, details);
}
