import { repositoryOf } from '../../../lab/rules/workloads.ts';
import { reportsLimit } from '../../../lab/rules/limits.ts';
import type { ServiceContent } from './stack-content.ts';
import type { Diagnosis } from './diagnosis.ts';
import type { NotUp } from './types.ts';
import { variablesAt, type AssumedVariable } from './variables.ts';

/* Tells a stack's own failures from those that the rehearsal causes, by what it doesn't emulate or has made up. */

/** A service whose tasks don't run. */
export interface Failure extends NotUp, Diagnosis {}

/** Whether a response is a server's refusal of a request that depends on something that is not emulated. */
export const isRefusal = (status: number, body: string): boolean =>
  status === 501 && (reportsLimit(body, 'refused') || reportsLimit(body, 'differs'));

/** Whether a text contains a value as a word, rather than as a part of a name, a path or a time. */
export function mentions(text: string, value: string): boolean {
  const literal = value.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');
  return value.trim() !== '' && new RegExp(`(?<![\\w.:/#-])${literal}(?![\\w/#-]|[.:]\\w)`).test(text);
}

/** The settings of a service that its program gets to see. */
export const programSettings = ['command', 'entrypoint', 'environment', 'healthcheck'];

/** The invented values that a service passes to its program. */
export const guessesIn = (service: string, variables: readonly AssumedVariable[]): AssumedVariable[] =>
  variablesAt(variables, service, programSettings).filter(({ source }) => source === 'guess');

/** Whether a program stopped, or its health check failed, at something that is not emulated. Only its output can tell. */
function hitsLimit({ cause, why, log }: Failure): boolean {
  if (reportsLimit(why, 'refused')) return true;
  if (cause === 'exited') return reportsLimit(log.trim().split('\n').at(-1) ?? '', 'refused');
  return cause === 'unhealthy' && reportsLimit(log, 'differs');
}

/**
 * Separates the services whose failure proves nothing about a real swarm, including those that fail for lack of such a
 * service.
 */
export function splitFailures(
  failures: readonly Failure[],
  services: Readonly<Record<string, ServiceContent>>,
  variables: readonly AssumedVariable[],
  stack: string,
  ownImages: readonly string[],
): { readonly notUp: NotUp[]; readonly unchecked: NotUp[] } {
  const rejectsGuess = ({ service, printed = '' }: Failure): boolean =>
    guessesIn(service, variables).some(({ value }) => mentions(printed, value));
  // A shell exits with 127 if it can't find a program. The real image may well have one that its stand-in lacks.
  const lacksProgram = ({ service, exitCode }: Failure): boolean =>
    exitCode === 127 && ownImages.includes(repositoryOf(services[service]?.image ?? ''));
  const unchecked = new Set(failures.filter((each) => hitsLimit(each) || lacksProgram(each) || rejectsGuess(each)));
  // The loop also visits the services that it adds.
  for (const { service } of unchecked)
    for (const other of failures)
      if (other.unreached.some((name) => name === service || name === `${stack}_${service}`)) unchecked.add(other);
  const listed = (wanted: boolean): NotUp[] =>
    failures.filter((each) => unchecked.has(each) === wanted).map(({ service, why }) => ({ service, why }));
  return { notUp: listed(false), unchecked: listed(true) };
}
