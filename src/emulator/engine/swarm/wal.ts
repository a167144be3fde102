import { Chance, lazy, type Co } from '../../sim/index.ts';
import type { Daemon } from '../daemon.ts';
import type { Damage } from './wal-damage.ts';

/*
 * A manager's write-ahead log as a file. Its text only stands for the encrypted records, but the daemon checks it when it
 * starts, and reacts to each kind of damage as in recordings 132 and 133.
 */

export const WAL = '/var/lib/docker/swarm/raft/wal-v3-encrypted/0000000000000000-0000000000000000.wal';
/** The length of the first record, which has the member's ID. */
const HEADER = 64;

export const walText = (): string => new Chance('wal').hex('records', '', HEADER).repeat(128);

const assessDamage = lazy(() => import('./wal-damage.ts'), 'assessDamage');

export function* checkWal(daemon: Daemon): Co<Damage | undefined> {
  const { files } = daemon.host.root;
  const whole = walText();
  const text = files.exists(WAL) && files.stat(WAL).kind === 'file' ? files.readFile(WAL) : undefined;
  if (text?.startsWith(whole)) return undefined;
  return yield* assessDamage(daemon, { path: WAL, text, whole, header: HEADER });
}
