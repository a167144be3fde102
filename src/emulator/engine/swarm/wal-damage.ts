import type { Co } from '../../sim/index.ts';
import type { Backup } from '../../swarm/index.ts';
import type { Daemon } from '../daemon.ts';

/** What keeps a node from starting: an error that `docker info` shows, or a panic that ends the whole daemon. */
export interface Damage {
  readonly error?: string;
  readonly panic?: string;
}

interface DamagedLog {
  readonly path: string;
  /** Undefined if the file is gone. */
  readonly text: string | undefined;
  /** What it should contain, and the length of its first record. */
  readonly whole: string;
  readonly header: number;
}

/** What a manager does with a damaged write-ahead log. This code is only fetched when there is one. */
export function* assessDamage(
  { host, swarm, log }: Daemon,
  { path, text, whole, header }: DamagedLog,
): Co<Damage | undefined> {
  const backup = swarm.member.backup();
  if (!backup?.manager) return undefined;
  if (text?.startsWith(whole.slice(0, header)) === false) return { panic: 'cannot use none as id' };
  if (text !== undefined && !whole.startsWith(text))
    return { error: "manager stopped: can't initialize raft node: irreparable WAL error: walpb: crc mismatch" };
  if (backup.manager.members.size === 1) {
    forgetObjects(backup);
    swarm.member.restore(backup);
    if (text !== undefined)
      log('info', 'repaired WAL error', { error: 'unexpected EOF', module: 'node', 'node.id': swarm.member.nodeId });
    if (!host.diskFull) host.root.files.writeFile(path, whole, { parents: true, mode: 0o600 });
    return undefined;
  }
  // The leader remembers that this member had the entries that are now missing.
  const { applied } = backup.manager.log;
  const left = Math.floor((applied * (text?.length ?? 0)) / whole.length);
  const message = `tocommit(${applied}) is out of range [lastIndex(${left})]. Was the raft log corrupted, truncated, or lost?`;
  log('panic', message, { module: 'raft', 'node.id': swarm.member.nodeId });
  return { panic: '(*logrus.Entry) 0xc0002f8540' };
}

/** Nobody contradicts a swarm's only manager, so it starts with no more than a new swarm has. */
function forgetObjects({ manager, identity }: Backup): void {
  const { store } = manager!;
  const kept = [identity.clusterId, identity.nodeId, store.all('network').find(({ spec }) => spec.Ingress)?.id];
  store.restore(store.snapshot().filter(([, { id }]) => kept.includes(id)));
}
