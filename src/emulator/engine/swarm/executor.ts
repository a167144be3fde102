import type { NodeDescription } from '../../api/index.ts';
import { platform } from '../../host/platform.ts';
import { Channel, lazy, run, type Co, type Source } from '../../sim/index.ts';
import type { Dependencies, Executor, LogQuery, TaskLogLine } from '../../swarm/executor.ts';
import type { Network, Node, Task } from '../../swarm/objects.ts';
import { work, type Daemon } from '../daemon.ts';
import { parts } from '../parts.ts';
import { engineLabels } from '../settings.ts';

const createController = lazy(parts.controllers, 'createController');
const killAndWait = lazy(parts.containers, 'killAndWait');
const removeContainer = lazy(parts.containers, 'removeContainer');

/** Drivers of the engine as `docker info` lists them, by kind. */
export const plugins = {
  Log: ['awslogs', 'fluentd', 'gcplogs', 'gelf', 'journald', 'json-file', 'local', 'splunk', 'syslog'],
  Network: ['bridge', 'host', 'ipvlan', 'macvlan', 'null', 'overlay'],
  Volume: ['local'],
} as const;

/**
 * Runs tasks as containers of one engine (models moby daemon/cluster/executor/container).
 *
 * @param onSession called for each new node object: this node may have become a manager, or be none any more
 */
export function createExecutor(daemon: () => Daemon, onSession: () => void): Executor {
  return {
    describe: () => {
      const own = describe(daemon());
      return daemon().original?.describe(own) ?? own;
    },
    configure: (node: Node, networks: readonly Network[]) => {
      onSession();
      configure(daemon(), node, networks);
    },
    controller: (task: Task, dependencies: Dependencies) => createController(daemon(), task, dependencies),
    logs: (task: Task, query: LogQuery) => taskLogs(daemon(), task, query),
    leave: () => leaveSwarm(daemon()),
  };
}

function describe({ host, version, settings }: Daemon): NodeDescription {
  const labels = engineLabels(settings);
  return {
    Hostname: host.root.hostname,
    Platform: platform,
    Resources: { NanoCPUs: host.cpus * 1_000_000_000, MemoryBytes: host.memory },
    Engine: {
      EngineVersion: version,
      ...(Object.keys(labels).length > 0 ? { Labels: labels } : {}),
      Plugins: Object.entries(plugins).flatMap(([Type, names]) => names.map((Name) => ({ Type, Name }))),
    },
    // The certificates are SwarmKit's to fill in.
    TLSInfo: { TrustRoot: '', CertIssuerSubject: '', CertIssuerPublicKey: '' },
  };
}

/**
 * Sets up what the managers assigned to this node: the ingress network, and load balancers on networks that are in use
 * here.
 */
function configure(daemon: Daemon, node: Node, networks: readonly Network[]): void {
  daemon.networks.ensureGatewayBridge();
  // The routing mesh's network may have been removed, or replaced by another.
  const given = new Set(networks.map(({ id }) => id));
  for (const here of daemon.networks.all) if (here.spec.Ingress && !given.has(here.id)) daemon.networks.delete(here);
  const ingress = networks.find(({ spec }) => spec.Ingress)?.id;
  if (ingress && !daemon.networks.byId(ingress)) announceIngress(daemon, ingress);
  for (const network of networks)
    if (network.spec.Ingress || daemon.networks.byId(network.id)) daemon.networks.adopt(network);
  daemon.networks.balance(node.attachments);
  daemon.mesh.follow(ingress);
}

/**
 * The event for the ingress network comes once the mesh's sandbox is set up: 1.2 s after the node was ready, as
 * recorded.
 */
function announceIngress(daemon: Daemon, id: string): void {
  daemon.mesh.setUp(work(daemon, 'ingress', 850, 950), () => {
    const network = daemon.networks.byId(id);
    if (network) daemon.events.emit('network', 'create', id, { name: network.name, type: network.driver });
  });
}

function taskLogs(daemon: Daemon, task: Task, query: LogQuery): Source<TaskLogLine> {
  const out = new Channel<TaskLogLine>();
  const container = daemon.containers.all.find((each) => each.task?.taskId === task.id);
  // Only the node's own log mentions a driver or a file that cannot be read.
  if (!container || !container.log.isReadable || container.log.readError) {
    out.close();
    return out;
  }
  const lines = container.log.read(query, container.running);
  function* forward(): Co<void> {
    for (;;) {
      const line = yield* lines.receive();
      if (!line) return;
      out.push({ taskId: task.id, stream: line.stream, at: line.at, text: line.text });
    }
  }
  const routine = run(daemon.clock, forward(), () => out.close());
  out.onCancel(() => {
    routine.kill();
    lines.cancel();
  });
  return out;
}

/** A daemon starts without the swarm's networks, until the managers assign them again (recording 208). */
export function dropIdleNetworks({ networks }: Daemon): void {
  for (const network of networks.all)
    if (network.scope === 'swarm' && (network.spec.Ingress || network.endpoints.size === 0)) networks.delete(network);
}

/** Kills and removes all task containers, and removes the swarm's networks; docker_gwbridge stays. */
function* leaveSwarm(daemon: Daemon): Co<void> {
  daemon.mesh.close();
  daemon.mesh.releaseSandbox();
  for (const container of daemon.containers.all.filter(({ task }) => task)) {
    if (container.running) yield* killAndWait(daemon, container);
    yield* removeContainer(daemon, container, { force: true, volumes: true });
  }
  for (const network of daemon.networks.all.filter(({ scope }) => scope === 'swarm')) daemon.networks.delete(network);
}
