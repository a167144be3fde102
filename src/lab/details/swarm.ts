import type { Micros } from '../../emulator/sim/index.ts';
import type { JoinRecord } from '../../emulator/swarm/node/joining.ts';
import type { Node } from '../../emulator/swarm/objects.ts';
import type { RaftLog } from '../../emulator/swarm/raft/log.ts';
import { endpoint } from '../../emulator/swarm/rpc.ts';
import { same } from '../../emulator/swarm/same.ts';
import type { Cluster } from '../cluster.ts';
import { swarmBackupsOn } from './backups.ts';
import { leadersOf } from './leaders.ts';
import { readHeartbeats, type HeartbeatDetails } from './waits.ts';

export interface Join extends JoinRecord {
  readonly host: string;
  /** The host at that address, if there is one. */
  readonly asked: string | undefined;
}

/** Something that has happened to a node. */
export interface NodeNews {
  readonly is:
    | 'joined'
    | 'removed'
    | 'down'
    | 'back'
    | 'upgraded'
    | 'promoted'
    | 'demoted'
    | 'labeled'
    | Node['spec']['Availability'];
  readonly nodeId: string;
  readonly hostname: string;
  /** For a removal, when the node last changed, because the log has no times of its own. */
  readonly at: Micros;
}

export interface SwarmDetails extends HeartbeatDetails {
  /** The latest attempt of each host, oldest first. */
  readonly joins: readonly Join[];
  /** For each host whose heartbeats get through, the manager that it sends them to, and when one was last answered. */
  readonly sessions: Readonly<Record<string, { readonly manager: string; readonly at: Micros }>>;
  /** The latest in each swarm, by its ID. It's absent once a user has changed a service, or the leader has changed. */
  readonly news: Readonly<Record<string, NodeNews | undefined>>;
  /** Each node's engine version as its leader knows it, by the node's ID. */
  readonly versions: Readonly<Record<string, string | undefined>>;
  /** The paths of each host's backups of a manager. */
  readonly backups: Readonly<Record<string, readonly string[]>>;
}

/** News is over after this many further entries in the log. */
const entriesSearched = 300;

export function readSwarm(cluster: Cluster): SwarmDetails {
  const machines = [...cluster.machines.values()];
  const machineAt = (address: string) => machines.find(({ host }) => host.address === endpoint(address)[0]);
  const joins: Join[] = [];
  const sessions: Record<string, SwarmDetails['sessions'][string]> = {};
  for (const { spec, engine } of machines) {
    const { join, agent } = engine.member.internals;
    if (join && (join.outcome !== 'pending' || engine.member.state === 'pending'))
      joins.push({ ...join, host: spec.name, asked: machineAt(join.address)?.spec.name });
    const peer = agent?.manager === undefined ? undefined : machineAt(agent.manager);
    // An agent only gives up its session when a heartbeat has gone unanswered.
    if (peer?.engine.member.isManager && !cluster.fabric.lane(spec.name, peer.spec.name).cut)
      sessions[spec.name] = { manager: peer.spec.name, at: agent!.answeredAt! };
  }
  const leaders = [...leadersOf(cluster)];
  const nodes = leaders.flatMap(([, { store }]) => store.all('node'));
  return {
    joins: joins.sort((a, b) => a.at - b.at),
    sessions,
    ...readHeartbeats(cluster),
    news: Object.fromEntries(leaders.map(([id, { log }]) => [id, latestNews(log)])),
    versions: Object.fromEntries(nodes.map(({ id, description }) => [id, description?.Engine.EngineVersion])),
    backups: Object.fromEntries(machines.map((machine) => [machine.spec.name, swarmBackupsOn(machine)])),
  };
}

function latestNews(log: RaftLog): NodeNews | undefined {
  for (let index = log.applied; index > Math.max(log.offset, log.applied - entriesSearched); index--)
    for (const change of log.entry(index)?.changes ?? []) {
      if (change.kind === 'service' && change.before?.specVersion !== change.after?.specVersion) return undefined;
      if (change.kind !== 'node' || !change.before) continue;
      if (change.after?.status.state === 'unknown' && change.before.status.state === 'ready') return undefined;
      const is = kindOf(change.before, change.after);
      const { id, description, meta } = change.after ?? change.before;
      if (is && description) return { is, nodeId: id, hostname: description.Hostname, at: meta.updatedAt };
    }
  return undefined;
}

function kindOf(before: Node, after: Node | undefined): NodeNews['is'] | undefined {
  if (!after) return 'removed';
  if (!before.description) return 'joined';
  if (before.spec.Role !== after.spec.Role) return after.spec.Role === 'manager' ? 'promoted' : 'demoted';
  if (before.spec.Availability !== after.spec.Availability) return after.spec.Availability;
  if (!same(before.spec.Labels ?? {}, after.spec.Labels ?? {})) return 'labeled';
  if (before.description.Engine.EngineVersion !== after.description?.Engine.EngineVersion) return 'upgraded';
  const [wasDown, isDown] = [before, after].map(({ status }) => status.state === 'down');
  return wasDown === isDown ? undefined : isDown ? 'down' : 'back';
}
