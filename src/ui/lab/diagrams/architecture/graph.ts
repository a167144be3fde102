import type { ArchitectureDetails } from '../../../../lab/details/architecture.ts';
import type { ServiceView, View } from '../../../../lab/index.ts';
import { second } from '../../../../lab/time.ts';
import type { Call } from '../../../../lab/journeys/calls.ts';
import type { Scene } from '../diagram.ts';
import { attachmentsOf, isInFocus, isOn } from '../focus.ts';
import { stackOf } from '../stack/standing.ts';

/** The latest call from one service to another. */
export interface Edge extends Pick<Call, 'isFailed' | 'at'> {
  readonly from: ServiceView;
  readonly to: ServiceView;
  /** The one that it took, or else another that they share now. */
  readonly network: string | undefined;
}

/** The latest call from a service to a standalone container, such as a database outside the swarm. */
export interface OutsideCall extends Pick<Call, 'isFailed' | 'at'> {
  readonly from: ServiceView;
  readonly to: NonNullable<Call['container']>;
}

export interface Graph {
  readonly services: readonly ServiceView[];
  /** The latest comes last. */
  readonly edges: readonly Edge[];
  readonly outside: readonly OutsideCall[];
}

/** The services in focus, or all, and the calls between them. */
export function graphOf(scene: Scene, { calls }: ArchitectureDetails): Graph {
  const { view, focus } = scene;
  const services = Object.values(view.swarm?.services ?? {}).filter(
    (each) => focus.length === 0 || focus.includes(stackOf(each) ?? '') || isInFocus(each, scene),
  );
  const edges = new Map<string, Edge>();
  const outside = new Map<string, OutsideCall>();
  for (const call of calls) {
    // A learner's own tries aren't part of the design, but those of a drill are what it's about.
    if (call.isProbe && call.at < (view.drill?.openedAt ?? Infinity)) continue;
    const from = services.find(({ id }) => id === call.from);
    const to = from && calleeOf(call, from, services);
    const { container, isFailed, at } = call;
    if (from && !to && container && isStillMeant(call, from, view))
      outside.set(`${from.id} ${container.host} ${container.name}`, { from, to: container, isFailed, at });
    if (!to || to === from) continue;
    const shared = Object.values(view.swarm!.networks)
      .filter((each) => isOn(from, each) && isOn(to, each))
      .map(({ name }) => name);
    const key = `${from.id} ${to.id}`;
    edges.delete(key);
    // What worked before the two were separated says nothing about the present.
    if (shared.length === 0 && !call.isFailed) continue;
    // Nor does the last failure of a caller that has been switched off.
    if (call.isFailed && from.desired === 0) continue;
    const network = shared.find((name) => name === call.network) ?? shared[0];
    edges.set(key, { from, to, network, isFailed, at });
  }
  return { services, edges: [...edges.values()], outside: [...outside.values()] };
}

/** A call by tasks that have all been replaced says nothing about the present: the service may use another address now. */
const isStillMeant = ({ at }: Call, { id }: ServiceView, { swarm }: View): boolean =>
  Object.values(swarm!.tasks).some(
    ({ serviceId, state, createdAt }) => serviceId === id && state === 'running' && createdAt < at + second,
  );

/** For a call that got nowhere, the service that it was meant for. Those of the caller's own stack come first. */
function calleeOf({ to, name }: Call, from: ServiceView, services: readonly ServiceView[]): ServiceView | undefined {
  if (to !== undefined) return services.find(({ id }) => id === to);
  const answersTo = (each: ServiceView): boolean =>
    [
      each.name,
      ...attachmentsOf(each).flatMap(({ Aliases = [] }) => Aliases),
      ...Object.values(each.virtualIps).map((vip) => vip.split('/')[0]),
    ].includes(name.replace(/^tasks\./, ''));
  const named = services.filter(answersTo);
  return named.find((each) => stackOf(each) === stackOf(from)) ?? named[0];
}
