import { copySwarm } from '../../emulator/engine/swarm/copy.ts';
import type { Co } from '../../emulator/sim/index.ts';
import type { Cluster } from '../cluster.ts';
import type { LabHeader, Topology, Twin } from '../port.ts';
import { currentTwin } from './stored-twin.ts';

/* Applies the optional parts of a header once the swarm has formed: latency between hosts, and an imported swarm. */

export function* applyInitialState(cluster: Cluster, header: LabHeader): Co<void> {
  const { topology } = header;
  const twin = currentTwin(header);
  if (topology.latency) spread(cluster, topology);
  if (twin) yield* copyTwin(cluster, topology, twin);
}

/** Adds latency between hosts in different places. */
function spread({ fabric, machines }: Cluster, { latency = 0 }: Topology): void {
  const isNear = (a: string, b: string): boolean => {
    const place = machines.get(a)?.spec.place;
    // Other machines, such as the Internet, are as far away as always.
    if (!machines.has(a) || !machines.has(b)) return true;
    return a === b || (place !== undefined && place === machines.get(b)?.spec.place);
  };
  fabric.spread((from, to) => (isNear(from, to) ? 0 : latency));
}

/** Makes the swarm a copy of another one. Its first host leads it. */
function* copyTwin({ machines }: Cluster, { swarm = [] }: Topology, { objects, off = [] }: Twin): Co<void> {
  const first = machines.get(swarm[0] ?? '');
  // A header from a link may describe a swarm, but no hosts that form one.
  if (!first) return;
  const daemons = new Map([...machines.values()].map(({ engine }) => [engine.member.nodeId, engine.daemon]));
  const down = off.flatMap((name) => machines.get(name)?.engine.member.nodeId ?? []);
  yield* copySwarm(first.engine.daemon, daemons, objects, down);
  for (const { host, engine } of machines.values()) {
    const labels = objects.nodes.find(({ ID }) => ID === engine.member.nodeId)?.EngineLabels;
    if (labels) host.root.files.writeFile('/etc/docker/daemon.json', settingsWith(labels), { parents: true });
    if (off.includes(host.name)) host.powerOff();
  }
}

/** The settings with which an engine has its labels again when it restarts. */
const settingsWith = (labels: Readonly<Record<string, string>>): string =>
  `${JSON.stringify({ labels: Object.entries(labels).map(([name, value]) => `${name}=${value}`) }, undefined, 2)}\n`;
