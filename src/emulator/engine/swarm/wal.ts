import { Chance } from '../../sim/index.ts';
import type { Backup } from '../../swarm/index.ts';
import type { Daemon } from '../daemon.ts';

/*
 * A manager's write-ahead log as a file. Its text only stands for the encrypted records, but the daemon checks it when it
 * starts, and reacts to each kind of damage as in recordings 132 and 133.
 */

export const WAL = '/var/lib/docker/swarm/raft/wal-v3-encrypted/0000000000000000-0000000000000000.wal';
/** The length of the first record, which has the member's ID. */
const HEADER = 64;

export const walText = (): string => new Chance('wal').hex('records', '', HEADER).repeat(128);

/** What keeps a node from starting: an error that `docker info` shows, or a panic that ends the whole daemon. */
export interface Damage {
  readonly error?: string;
  readonly panic?: string;
}

export function checkWal({ host, swarm, log }: Daemon): Damage | undefined {
  const { files } = host.root;
  const whole = walText();
  const text = files.exists(WAL) && files.stat(WAL).kind === 'file' ? files.readFile(WAL) : undefined;
  if (text?.startsWith(whole)) return undefined;
  const backup = swarm.member.backup();
  if (!backup?.manager) return undefined;
  if (text?.startsWith(whole.slice(0, HEADER)) === false) return { panic: 'cannot use none as id' };
  if (text !== undefined && !whole.startsWith(text))
    return { error: "manager stopped: can't initialize raft node: irreparable WAL error: walpb: crc mismatch" };
  if (backup.manager.members.size === 1) {
    forgetObjects(backup);
    swarm.member.restore(backup);
    if (text !== undefined)
      log('info', 'repaired WAL error', { error: 'unexpected EOF', module: 'node', 'node.id': swarm.member.nodeId });
    if (!host.diskFull) files.writeFile(WAL, whole, { parents: true, mode: 0o600 });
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
