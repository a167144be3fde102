import type { Micros } from '../../../../emulator/sim/index.ts';
import type { ScriptLine, View } from '../../../../lab/index.ts';
import type { Incident } from '../incident.ts';

/*
 * What a resolution left behind. A fault can be repaired in many ways, so the files' text can't tell whether it would come
 * back. A copy of the learner's lab can: the stack is deployed there once more.
 */

export type LooseEnd =
  /** The learner removed a service that had nothing to do with the outage. */
  | { readonly kind: 'removed'; readonly service: string }
  /** Requests keep failing after this command has deployed the application again. */
  | { readonly kind: 'relapse'; readonly command: string };

/** A lab's script, up to a time. */
interface Attempt {
  readonly lines: readonly ScriptLine[];
  readonly now: Micros;
}

const second: Micros = 1_000_000;
/** A deployment may restart tasks, so requests may fail for this long without a fault. */
const settlingTime = 70 * second;
const watchedTime = 20 * second;

/** Extends an attempt's script with a deployment, and with the time that it takes to see the result. */
export function withNextDeployment(
  { deployment }: Incident,
  { lines, now }: Attempt,
): { lines: ScriptLine[]; now: Micros } {
  const input = { type: 'exec', id: 'next-deployment', host: deployment.host, command: deployment.line } as const;
  return { lines: [...lines, { at: now, seq: lines.length, input }], now: now + settlingTime + watchedTime };
}

/** @param view the lab at the end of the script from `withNextDeployment` */
export function looseEndsIn({ bystanders, deployment }: Incident, { swarm, traffic, clock }: View): LooseEnd[] {
  const existing = new Set(Object.values(swarm?.services ?? {}).map(({ name }) => name));
  const removed = bystanders.filter((name) => !existing.has(name));
  const isFailing = (traffic?.lastFailure?.at ?? 0) > clock.now - watchedTime;
  return [
    ...(isFailing ? [{ kind: 'relapse', command: deployment.line } as const] : []),
    ...removed.map((service) => ({ kind: 'removed', service }) as const),
  ];
}
