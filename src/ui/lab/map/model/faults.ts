import { fill, type Messages } from '../../../words/index.ts';
import type { View } from '../../../../lab/index.ts';

/* The faults of hosts, links and the registry, in words. The map shows power, engine and cable separately. */

/** The states that a link can be given. */
export const linkStates = ['good', 'cut', 'oneWay', 'slow', 'lossy'] as const;
export type LinkState = (typeof linkStates)[number];

type Direction = View['faults']['links'][number];

const directionOf = (view: View, from: string, to: string): Direction | undefined =>
  view.faults.links.find((link) => link.from === from && link.to === to);

/** Whether a host's cable is pulled: no other host reaches it. */
export function isCut(view: View, host: string): boolean {
  const others = Object.keys(view.hosts).filter((name) => name !== host);
  return others.length > 0 && others.every((name) => view.hosts[host]?.cutFrom.includes(name));
}

/** Whether a host's cable is pulled, or it's a worker whose links to all plugged-in managers are cut. */
export function needsPluggingIn(view: View, host: string): boolean {
  const managers = Object.values(view.hosts).filter(({ name, swarm }) => swarm.manager && !isCut(view, name));
  return (
    isCut(view, host) || (managers.length > 0 && managers.every(({ name }) => linkState(view, host, name) === 'cut'))
  );
}

/** A link as seen from one of its ends. `oneWay`: what this end sends does not arrive. */
export function linkState(view: View, from: string, to: string): LinkState {
  const forth = directionOf(view, from, to);
  const back = directionOf(view, to, from);
  if (forth?.cut && back?.cut) return 'cut';
  if (forth?.cut) return 'oneWay';
  if (forth && forth.loss > 0) return 'lossy';
  return forth && !forth.cut ? 'slow' : 'good';
}

/** A host's faults in words. Links that are cut because a cable is pulled at either end aren't listed. */
export function faultWords(view: View, host: string, t: Messages, listsCuts = true): string[] {
  const unplugged = isCut(view, host);
  const skew = view.faults.clocks[host];
  const peers = Object.keys(view.hosts).filter((name) => name !== host);
  return [
    ...(view.faults.fullDisks.includes(host) ? [t.diskFull] : []),
    ...(skew === undefined ? [] : [fill(t.clockWrong, { n: Math.round(skew / 60_000_000) })]),
    ...peers.flatMap((peer) => {
      const state = linkState(view, host, peer);
      if (state === 'good' || (state === 'cut' && (!listsCuts || unplugged || isCut(view, peer)))) return [];
      return [`→ ${peer} ${t.links[state]}`];
    }),
  ];
}

/** The states that the registry can be given. */
export const registryStates = ['good', 'cut', 'slow'] as const;
export type RegistryState = (typeof registryStates)[number];

export function registryState({ faults: { registry } }: View): RegistryState {
  if (!registry.reachable) return 'cut';
  return registry.slowness > 1 ? 'slow' : 'good';
}
