import type { Co } from '../../sim/index.ts';
import type { Backup } from '../../swarm/index.ts';
import { UNLOADABLE } from '../../swarm/ca/expiry.ts';
import { nodeCertificate, nodeKey } from '../../swarm/ca/node-certificate.ts';
import type { Daemon } from '../daemon.ts';
import { checkWal, WAL, walText } from './wal.ts';
import type { Damage } from './wal-damage.ts';

/*
 * /var/lib/docker/swarm: the node's state as files that can be copied, removed and restored while the daemon is down. A
 * file holds only a key to the state, which the lab keeps (Registry.swarms), so a backup can also be moved to another
 * machine. A copy that is made while the daemon runs is always whole here, but it says that it was open: on a real
 * machine, the daemon may be writing to the files that are copied.
 */

const folder = '/var/lib/docker/swarm';
/** The file with the key; workers have it too. */
const state = `${folder}/worker/tasks.db`;
/** Follows the key while the daemon runs. */
const open = ' open';
const raft = `${folder}/raft`;
const snapshots = `${raft}/snap-v3-encrypted`;
const wal = `${raft}/wal-v3-encrypted`;

/** What the daemon remembers of the request that made it a node. */
function dockerState(hostAddress: string, { origin }: Backup): string {
  const joined = origin && 'remoteAddresses' in origin ? origin : undefined;
  const created = origin && 'subnetSize' in origin ? origin : undefined;
  return JSON.stringify({
    LocalAddr: joined ? '' : hostAddress,
    RemoteAddr: joined?.remoteName ?? joined?.remoteAddresses[0] ?? '',
    ListenAddr: origin?.listenAddress,
    AdvertiseAddr: joined?.isDetected ? '' : origin?.advertiseAddress,
    DataPathAddr: '',
    DefaultAddressPool: created?.defaultAddressPool ?? null,
    SubnetSize: created?.subnetSize ?? 0,
    DataPathPort: created?.dataPathPort ?? 0,
    JoinInProgress: false,
  });
}

export class StateFolder {
  readonly #daemon: Daemon;
  /** The inode of the file that this daemon wrote: while it is there, nobody has changed the state. */
  #own: number | undefined;
  /** Whether the node has written a raft log, which then has to be there. */
  #hasLog = false;

  constructor(daemon: Daemon) {
    this.#daemon = daemon;
  }

  /** The node may have joined or left a swarm, or changed its role. */
  follow(): void {
    const { member } = this.#daemon.swarm;
    const { files } = this.#daemon.host.root;
    if (member.nodeId === '') {
      if (this.#own !== undefined && files.exists(folder))
        for (const name of files.list(folder)) files.remove(`${folder}/${name}`, { recursive: true });
      this.#own = undefined;
      this.#hasLog = false;
    } else {
      this.#own ??= this.#write();
      if (member.state === 'active') this.#followRole();
    }
  }

  /** Only a manager has a raft log. */
  #followRole(): void {
    const { host, swarm } = this.#daemon;
    const { files } = host.root;
    if (swarm.member.isManager === this.#hasLog) return;
    if (!swarm.member.isManager) {
      for (const path of [snapshots, wal]) if (files.exists(path)) files.remove(path, { recursive: true });
      this.#hasLog = false;
    } else if (!host.diskFull) {
      for (const name of [raft, snapshots, wal]) {
        files.mkdir(name, { parents: true });
        files.chmod(name, 0o700);
      }
      files.writeFile(WAL, walText(), { mode: 0o600 });
      this.#hasLog = true;
    }
  }

  #write(): number {
    const { host, registry, swarm } = this.#daemon;
    const { files } = host.root;
    const { member } = swarm;
    const make = (
      name: string,
      mode: number,
      content: (backup: Backup) => string,
      onRead?: (backup: Backup) => void,
    ): void => {
      const text = (use?: typeof onRead): string => {
        const backup = member.backup();
        if (!backup) return '';
        use?.(backup);
        return content(backup);
      };
      files.writeGenerated(`${folder}/${name}`, () => text(onRead), mode, { size: () => text().length });
    };
    make('certificates/swarm-root-ca.crt', 0o644, ({ tls }) => tls.TrustRoot);
    if (member.state !== 'inactive' || !this.#hasBadCertificate())
      make('certificates/swarm-node.crt', 0o644, nodeCertificate);
    make('certificates/swarm-node.key', 0o600, nodeKey);
    make('docker-state.json', 0o600, (backup) => dockerState(host.address, backup));
    make('state.json', 0o600, () =>
      JSON.stringify(member.managers.map(({ nodeId, addr }) => ({ node_id: nodeId, addr }))),
    );
    const keyOf = ({ identity, manager, issued }: Backup): string =>
      `${identity.nodeId} ${String(manager?.log.applied ?? this.#daemon.clock.now)} ${issued}`;
    const keep = (backup: Backup): void => {
      if (!registry.swarms.has(keyOf(backup))) registry.swarms.set(keyOf(backup), backup);
    };
    make('worker/tasks.db', 0o644, (backup) => keyOf(backup) + (host.services.get('docker')?.active ? open : ''), keep);
    if (member.isManager) this.#followRole();
    return files.stat(state).inode;
  }

  /** Before the daemon starts: restores the state from the files if they have changed, and checks them. */
  *restore(): Co<Damage | undefined> {
    this.#read();
    if (this.#hasBadCertificate())
      return { error: `${UNLOADABLE}: tls: failed to find any PEM data in certificate input` };
    return this.#hasLog ? yield* checkWal(this.#daemon) : undefined;
  }

  #hasBadCertificate(): boolean {
    const { files } = this.#daemon.host.root;
    const path = `${folder}/certificates/swarm-node.crt`;
    return (
      files.exists(path) &&
      files.stat(path).kind === 'file' &&
      !files.readFile(path).includes('-----END CERTIFICATE-----')
    );
  }

  #read(): void {
    const { host, registry, swarm } = this.#daemon;
    const { files } = host.root;
    const there = files.exists(state);
    if (there ? files.stat(state).inode === this.#own : swarm.member.nodeId === '') return;
    const backup: Backup | undefined = there ? registry.swarms.get(files.readFile(state).replace(open, '')) : undefined;
    swarm.member.restore(backup);
    this.#hasLog = backup?.manager !== undefined;
    this.#own = backup ? this.#write() : undefined;
  }
}
