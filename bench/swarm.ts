/*
 * A cluster of swarm nodes without engines. Managers, dispatcher, agents and network are the emulator's own, but an
 * executor without containers only lets virtual time pass to prepare, start and stop a task.
 */
import '../tests/support/preload.ts';
import type { ClusterSpec, NodeDescription, ServiceSpec } from '../src/emulator/api/index.ts';
import { Fabric } from '../src/emulator/net/index.ts';
import { Chance, Channel, Clock, millisecond, minute, run, sleep, wait, type Co } from '../src/emulator/sim/index.ts';
import {
  createMember,
  type Control,
  type Controller,
  type Executor,
  type Member,
} from '../src/emulator/swarm/index.ts';

const spec: ClusterSpec = {
  Name: 'default',
  Labels: {},
  Orchestration: { TaskHistoryRetentionLimit: 5 },
  Raft: {
    SnapshotInterval: 10000,
    KeepOldSnapshots: 0,
    LogEntriesForSlowFollowers: 500,
    ElectionTick: 10,
    HeartbeatTick: 1,
  },
  Dispatcher: { HeartbeatPeriod: 5_000_000_000 },
  CAConfig: { NodeCertExpiry: 7776000000000000 },
  TaskDefaults: {},
  EncryptionConfig: { AutoLockManagers: false },
};

/** Prefix length of the overlay networks. The default of /24 has addresses for 254 nodes only, as on a real swarm. */
const subnetSize = 13;
/** Time between the joins of two machines. */
const JOIN_EVERY = 20 * millisecond;

const description = (Hostname: string): NodeDescription => ({
  Hostname,
  Platform: { Architecture: 'x86_64', OS: 'linux' },
  Resources: { NanoCPUs: 2e9, MemoryBytes: 4 * 1024 ** 3 },
  Engine: { EngineVersion: '28.2.2', Plugins: [{ Type: 'Network', Name: 'overlay' }] },
  TLSInfo: { TrustRoot: '', CertIssuerSubject: '', CertIssuerPublicKey: '' },
});

function timedExecutor(clock: Clock, hostname: string): Executor {
  function* controller(): Co<Controller> {
    let end: (() => void) | undefined;
    let container: ReturnType<Controller['containerStatus']>['container'];
    return {
      *prepare() {
        yield* sleep(clock, 150 * millisecond);
      },
      *start() {
        yield* sleep(clock, 250 * millisecond);
        container = { id: 'c', pid: 77, exitCode: 0 };
      },
      *wait() {
        yield* wait<void>((resume) => {
          end = () => resume.value();
          return undefined;
        });
      },
      *shutdown() {
        yield* sleep(clock, 100 * millisecond);
        end?.();
      },
      *remove() {
        yield* sleep(clock, millisecond);
      },
      update: () => undefined,
      containerStatus: () => ({ container, ports: [] }),
    };
  }
  return {
    describe: () => description(hostname),
    configure: () => undefined,
    controller,
    logs: () => new Channel(),
    *leave() {
      yield* sleep(clock, millisecond);
    },
  };
}

export class Cluster {
  readonly clock = new Clock(0);
  readonly #members: Member[];
  readonly #addresses: string[];
  /** The numbers of Ready nodes and running tasks in the first manager's store. */
  ready = 0;
  running = 0;

  constructor(size: number) {
    const chance = new Chance('bench');
    const fabric = new Fabric(this.clock);
    const { clock } = this;
    this.#addresses = Array.from({ length: size }, (_, i) => `172.16.${String(i >> 8)}.${String(i & 255)}`);
    this.#members = this.#addresses.map((address, i) => {
      const hostname = `host${String(i)}`;
      const plug = fabric.plug(hostname, address);
      return createMember({ hostname, clock, chance, plug, executor: timedExecutor(clock, hostname) });
    });
  }

  get control(): Control {
    return this.#members[0]?.control as Control;
  }

  /** Runs a coroutine to its end. */
  do<T>(co: Co<T>): T {
    let outcome: { ok: true; value: T } | { ok: false; error: unknown } | undefined;
    run(this.clock, co, (end) => {
      outcome = end;
    });
    const deadline = this.clock.now + 10 * minute;
    while (!outcome && this.clock.step(deadline));
    if (!outcome) throw new Error('took too long');
    if (!outcome.ok) throw outcome.error;
    return outcome.value;
  }

  /** Creates a swarm on the first node and joins the others, first the managers. */
  form(managers: number): void {
    const [first] = this.#members as [Member];
    const listenAddress = '0.0.0.0:2377';
    this.do(
      first.init({
        listenAddress,
        advertiseAddress: this.#addresses[0] as string,
        dataPathPort: 4789,
        defaultAddressPool: [],
        subnetSize,
        forceNewCluster: false,
        availability: 'active',
        spec,
      }),
    );
    this.ready = 1;
    first.control?.watch(({ kind, before, after }) => {
      if (kind === 'node') this.ready += isReady(after) - isReady(before);
      else if (kind === 'task') this.running += isRunning(after) - isRunning(before);
    });
    const tokens = first.cluster?.joinTokens;
    this.#members.slice(1).forEach((member, i) => {
      const join = member.join({
        listenAddress,
        advertiseAddress: this.#addresses[i + 1] as string,
        token: tokens?.[i + 1 < managers ? 'manager' : 'worker'] ?? '',
        remoteAddresses: [this.#addresses[0] as string],
        availability: 'active',
      });
      this.clock.after(i * JOIN_EVERY, () => run(this.clock, join, () => undefined));
    });
  }

  /** Lets 50 virtual milliseconds pass. */
  pass(): void {
    this.clock.advance(this.clock.now + 50 * millisecond);
  }

  createNetwork(): string {
    return this.do(this.control.createNetwork({ Name: 'mesh', Driver: 'overlay', Labels: {} })).id;
  }

  createService(name: string, replicas: number, network: string, change: Partial<ServiceSpec> = {}): string {
    const { id } = this.do(
      this.control.createService({
        Name: name,
        Labels: {},
        TaskTemplate: { ContainerSpec: { Image: 'nginx' }, Networks: [{ Target: network }], ForceUpdate: 0 },
        Mode: { Replicated: { Replicas: replicas } },
        EndpointSpec: { Mode: 'vip' },
        ...change,
      }),
    );
    return id;
  }

  /** Starts a rolling update of a service to another image. */
  updateImage(id: string, image: string): void {
    const { meta, spec: old } = this.do(this.control.get('service', id));
    const next = { ...old, TaskTemplate: { ...old.TaskTemplate, ContainerSpec: { Image: image } } };
    this.do(this.control.updateService(id, meta.version, next, {}));
  }

  updateState(id: string): string | undefined {
    return this.do(this.control.get('service', id)).updateStatus?.state;
  }
}

const isReady = (node: unknown): number =>
  Number((node as { status: { state: string } } | undefined)?.status.state === 'ready');

const isRunning = (task: unknown): number => {
  const { status, desiredState } = (task ?? {}) as { status?: { state: string }; desiredState?: string };
  return Number(status?.state === 'running' && desiredState === 'running');
};
