import type { Backup } from '../../swarm/index.ts';
import { nodeCertificate, nodeKey } from '../../swarm/ca/node-certificate.ts';
import type { Daemon } from '../daemon.ts';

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
const wal = `${raft}/wal-v3-encrypted`;

/** What the daemon remembers of the request that made it a node. */
function dockerState(hostAddress: string, { origin }: Backup): string {
  const joined = origin && 'remoteAddresses' in origin ? origin : undefined;
  const created = origin && 'subnetSize' in origin ? origin : undefined;
  return JSON.stringify({
    LocalAddr: joined ? '' : hostAddress,
    RemoteAddr: joined?.remoteAddresses[0] ?? '',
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
    } else {
      this.#own ??= this.#write();
      if (member.state === 'active') this.#followRole();
    }
  }

  /** Only a manager has a raft log. */
  #followRole(): void {
    const { host, swarm } = this.#daemon;
    const { files } = host.root;
    if (swarm.member.isManager === files.exists(raft)) return;
    if (!swarm.member.isManager) files.remove(raft, { recursive: true });
    else if (!host.diskFull) {
      for (const name of [raft, `${raft}/snap-v3-encrypted`, wal]) {
        files.mkdir(name, { parents: true });
        files.chmod(name, 0o700);
      }
      files.writeGenerated(`${wal}/0000000000000000-0000000000000000.wal`, () => '', 0o600);
    }
  }

  #write(): number {
    const { host, registry, swarm } = this.#daemon;
    const { files } = host.root;
    const { member } = swarm;
    const make = (name: string, mode: number, content: (backup: Backup) => string): void => {
      const text = (): string => {
        const backup = member.backup();
        return backup ? content(backup) : '';
      };
      files.writeGenerated(`${folder}/${name}`, text, mode);
    };
    make('certificates/swarm-root-ca.crt', 0o644, ({ tls }) => tls.TrustRoot);
    make('certificates/swarm-node.crt', 0o644, nodeCertificate);
    make('certificates/swarm-node.key', 0o600, nodeKey);
    make('docker-state.json', 0o600, (backup) => dockerState(host.address, backup));
    make('state.json', 0o600, () =>
      JSON.stringify(member.managers.map(({ nodeId, addr }) => ({ node_id: nodeId, addr }))),
    );
    make('worker/tasks.db', 0o644, (backup) => {
      const key = `${backup.identity.nodeId} ${String(backup.manager?.log.applied ?? this.#daemon.clock.now)}`;
      if (!registry.swarms.has(key)) registry.swarms.set(key, backup);
      return host.services.get('docker')?.active ? `${key}${open}` : key;
    });
    if (member.isManager) this.#followRole();
    return files.stat(state).inode;
  }

  /** Before the daemon starts: restores the state from the files if they have changed. */
  restore(): void {
    const { host, registry, swarm } = this.#daemon;
    const { files } = host.root;
    const there = files.exists(state);
    if (there ? files.stat(state).inode === this.#own : swarm.member.nodeId === '') return;
    const backup: Backup | undefined = there ? registry.swarms.get(files.readFile(state).replace(open, '')) : undefined;
    swarm.member.restore(backup);
    this.#own = backup ? this.#write() : undefined;
  }
}
