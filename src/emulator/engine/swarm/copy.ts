import { ApiError, type ServiceSpec } from '../../api/index.ts';
import type { Co } from '../../sim/index.ts';
import { copyObjects } from '../../swarm/control/copy.ts';
import { defaultedFields } from '../../swarm/defaults.ts';
import type { SwarmCopy } from '../../swarm/index.ts';
import { parseConstraints } from '../../swarm/scheduler/constraint.ts';
import { objectBody } from '../api/body.ts';
import type { Daemon } from '../daemon.ts';
import { ImportedSwarm } from './imported.ts';
import { normalSpec } from './normal-spec.ts';
import { shaped } from './shape.ts';

type Plain = Readonly<Record<string, unknown>>;

/** The objects in a list, without those that have no ID, or a spec that the API could not read. */
function read(objects: unknown, of: (object: Plain) => Plain): never[] {
  if (!Array.isArray(objects)) return [];
  return objects.flatMap((object: Plain | null) => {
    if (typeof object?.['ID'] !== 'string') return [];
    try {
      const fields = Object.entries({ ID: object['ID'], ...of(object) });
      return [Object.fromEntries(fields.filter(([, value]) => value !== undefined))] as never[];
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
      return [];
    }
  });
}

const decoded = (body: unknown, type: string): Plain => objectBody<Plain>({ body }, type);
const optional = (body: unknown, type: string): Plain | undefined => (body ? decoded(body, type) : undefined);
const textOf = (value: unknown): string | undefined => (typeof value === 'string' ? value : undefined);

const spec =
  (type: string) =>
  ({ Spec }: Plain): Plain => ({ Spec: decoded(Spec, type) });

function node({ Spec, EngineLabels, Platform, Plugins, GenericResources }: Plain): Plain {
  const engine = decoded({ Labels: EngineLabels, Plugins }, 'swarm.EngineDescription');
  return {
    Spec: decoded(Spec, 'swarm.NodeSpec'),
    EngineLabels: EngineLabels ? engine['Labels'] : undefined,
    Plugins: Plugins ? engine['Plugins'] : undefined,
    Platform: optional(Platform, 'swarm.Platform'),
    ...optional(GenericResources && { GenericResources }, 'swarm.Resources'),
  };
}

const stateOf = (value: unknown): string | undefined =>
  ['running', 'complete', 'failed', 'rejected', 'shutdown'].find((state) => state === value);

function outcome(value: unknown): Plain | undefined {
  const { State, Error: error } = (value ?? {}) as Plain;
  return stateOf(State) === undefined ? undefined : { State, Error: textOf(error) };
}

function serviceSpec(body: unknown): ServiceSpec {
  const given = shaped(decoded(body, 'swarm.ServiceSpec'), 'swarm.ServiceSpec') as unknown as ServiceSpec;
  try {
    parseConstraints(given.TaskTemplate.Placement?.Constraints);
  } catch (error) {
    // No swarm accepts such a service, and the scheduler relies on that.
    throw new ApiError(400, (error as Error).message);
  }
  return normalSpec(given, given.TaskTemplate.Networks ?? given.Networks ?? []);
}

function service(object: Plain): Plain {
  const { Spec, PreviousSpec, Ports, VirtualIPs, UpdateStatus, FailsOn, Uncertain } = object;
  const endpoint = decoded({ Ports, VirtualIPs }, 'swarm.Endpoint');
  return {
    Spec: serviceSpec(Spec),
    PreviousSpec: PreviousSpec ? serviceSpec(PreviousSpec) : undefined,
    Ports: Ports ? endpoint['Ports'] : undefined,
    VirtualIPs: VirtualIPs ? (endpoint['VirtualIPs'] as Plain[]).filter(({ Addr }) => Addr) : undefined,
    UpdateStatus: UpdateStatus ? { State: '', Message: '', ...decoded(UpdateStatus, 'swarm.UpdateStatus') } : undefined,
    Outcome: outcome(object['Outcome']),
    PreviousOutcome: outcome(object['PreviousOutcome']),
    FailsOn: Object.fromEntries(Object.entries(FailsOn ?? {}).map(([id, each]) => [id, outcome(each)])),
    Uncertain: Array.isArray(Uncertain) ? defaultedFields.filter((field) => Uncertain.includes(field)) : undefined,
  };
}

const task = ({ ServiceID, NodeID, Slot, State, Error: error, Previous }: Plain): Plain => ({
  ServiceID,
  NodeID,
  Slot: Number(Slot) || 0,
  State: stateOf(State),
  Error: textOf(error),
  Previous: Previous === true,
});

/**
 * Makes a swarm a copy of another one. What cannot be read is left out, because a description may come from a link.
 *
 * @param leader the engine that leads the swarm
 * @param daemons the engines of all nodes
 * @param down the IDs of the nodes that are down
 */
export function* copySwarm(
  leader: Daemon,
  daemons: ReadonlyMap<string, Daemon>,
  copy: SwarmCopy,
  down: readonly string[],
): Co<void> {
  const objects: SwarmCopy = {
    nodes: read(copy.nodes, node),
    networks: read(copy.networks, spec('network.CreateRequest')),
    secrets: read(copy.secrets, spec('swarm.SecretSpec')),
    configs: read(copy.configs, spec('swarm.ConfigSpec')),
    services: read(copy.services, service),
    tasks: read(copy.tasks, task),
  };
  const swarm = new ImportedSwarm(objects);
  for (const [id, daemon] of daemons) daemon.original = swarm.on(daemon, id);
  yield* leader.swarm.control().write((parts) => copyObjects(parts, objects, down));
}
