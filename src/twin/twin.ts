import { headerOf } from '../lab/script/header.ts';
import type { LabHeader, Twin } from '../lab/index.ts';
import type { Plain } from '../lab/script/guards.ts';
import { differencesOf, type Text } from './differences.ts';
import { hiddenCounts } from './hidden-counts.ts';
import { isPlugin, nodesOf, type ImportedNode } from './hosts.ts';
import { networkOf } from './networks.ts';
import { byKind, idOf, list, plain, text, type Objects } from './objects.ts';
import { leftOut, Placeholders } from './placeholders.ts';
import { publicSwarm } from './public-swarm.ts';
import { valuesIn } from './read.ts';
import { serviceOf, type Surroundings } from './services.ts';
import { historiesOf } from './task-rows.ts';

/** As many hosts as a lab has at most, and more text than a thousand services need. */
const mostHosts = 100;
const mostMegabytes = 64;

const faults = {
  long: `The text is longer than ${mostMegabytes} MB.`,
  cut: 'The text ends in the middle. Save the output in a file, and open that.',
  empty: 'This text describes no swarm. Run the line on a manager.',
  off: 'No manager of this swarm is on. Run the line on a manager.',
  big: `The swarm has more than ${mostHosts} nodes, which are too many for a lab.`,
} as const;

/** Why a text cannot become a lab. */
export type TwinFault = keyof typeof faults;

export class TwinError extends Error {
  readonly fault: TwinFault;

  constructor(fault: TwinFault) {
    super(faults[fault]);
    this.fault = fault;
  }
}

export interface TwinOptions {
  /** Keeps the contents of configs. */
  readonly keepConfigs?: boolean;
  /** Keeps all values, and so passwords. */
  readonly keepValues?: boolean;
}

/** An imported swarm, and how it differs from the original. */
export interface TwinLab extends Pick<NonNullable<Twin['notes']>, 'replaced' | 'plugins' | 'skipped'> {
  readonly header: LabHeader;
  /** What differs from the original, including what was hidden. `differencesOf` gives the same for a stored lab. */
  readonly differences: readonly Text[];
}

/**
 * Makes a lab of the swarm that a text describes: the output of `twinLine`, with anything in between.
 *
 * @throws TwinError where the text cannot become a lab
 */
export function twinOf(output: string, { keepConfigs = false, keepValues = false }: TwinOptions = {}): TwinLab {
  if (output.length > mostMegabytes * 1024 * 1024) throw new TwinError('long');
  const { values, cut } = valuesIn(output);
  if (cut) throw new TwinError('cut');
  const found = byKind(values);
  if (new Set(found.node.map(({ Description }) => plain(Description)['Hostname'])).size > mostHosts)
    throw new TwinError('big');
  const { nodes, skipped } = nodesOf(found.node);
  const [leader] = nodes;
  if (!leader) throw new TwinError('empty');
  if (!leader.manager || leader.off) throw new TwinError('off');
  if (nodes.length > mostHosts) throw new TwinError('big');

  const { twin: real, listed } = importOf(found, nodes);
  const shown = keepValues ? real : publicSwarm(real, { placeholders: new Placeholders(), keepConfigs });
  const { services, tasks } = real.objects;
  const notes = {
    replaced: hiddenCounts(real, shown),
    plugins: pluginsOf(found),
    skipped,
    readdressed: nodes.filter(({ isReaddressed }) => isReaddressed).map(({ host }) => host.name),
    withoutTasks:
      listed === 'none' &&
      services.some(({ ID, Spec }) => Spec.Mode.Replicated?.Replicas !== 0 && !tasks.some((t) => t.ServiceID === ID)),
  };
  const twin = { ...shown, notes };
  const hosts = nodes.map(({ host }) => host);
  const swarm = hosts.map(({ name }) => name);
  const managers = nodes.filter(({ manager }) => manager).map(({ host }) => host.name);
  return {
    header: { ...headerOf({ hosts, swarm, managers }, 'twin'), twin },
    replaced: notes.replaced,
    plugins: notes.plugins,
    skipped,
    differences: differencesOf(twin),
  };
}

/** Which tasks a description lists. Unless it shows more than running ones, it may be from before 1.0.0. */
function listedIn({ task, taskSpec }: Objects): Surroundings['listed'] {
  if (task.length === 0) return 'none';
  const isRunning = ({ DesiredState, Node }: Plain): boolean => DesiredState === 'Running' && Node !== '';
  return taskSpec.length === 0 && task.every(isRunning) ? 'running' : 'all';
}

/** The swarm with all its values. */
function importOf(found: Objects, nodes: readonly ImportedNode[]): { twin: Twin; listed: Surroundings['listed'] } {
  const networks = found.network.filter(({ Scope }) => Scope === 'swarm');
  const around: Surroundings = {
    nodes,
    networks: new Set(networks.flatMap((network) => [idOf(network), text(network['Name'])])),
    histories: historiesOf(found, nodes),
    listed: listedIn(found),
  };
  const imported = found.service.map((service) => ({
    ...serviceOf(service, around),
    updatedAt: text(service['UpdatedAt']),
  }));
  const objects = {
    nodes: nodes.map(({ object }) => object),
    networks: networks.map(networkOf),
    // Docker never shows a secret's content.
    secrets: found.secret.map((secret) => {
      const { Driver: _plugin, ...spec } = plain(secret['Spec']);
      return { ID: idOf(secret), Spec: { ...spec, Data: btoa(leftOut) } };
    }),
    configs: found.config.map((config) => ({ ID: idOf(config), Spec: config['Spec'] })),
    services: imported.map(({ service }) => service),
    tasks: imported.flatMap(({ tasks }) => tasks),
    // The lab checks the specs when it starts, because a header may also come from a link.
  } as unknown as Twin['objects'];
  // A tag is taken to mean the image that was deployed last.
  const byAge = imported.toSorted((a, b) => Number(a.updatedAt > b.updatedAt) - Number(a.updatedAt < b.updatedAt));
  const specs = [...byAge.map(({ service }) => service.PreviousSpec), ...byAge.map(({ service }) => service.Spec)];
  const twin = {
    ids: Object.fromEntries(nodes.map(({ host, id }) => [`node/${host.name}`, id])),
    images: specs.map((spec) => text(spec?.TaskTemplate.ContainerSpec?.Image)).filter((image) => image !== ''),
    off: nodes.filter(({ off }) => off).map(({ host }) => host.name),
    objects,
  };
  return { twin, listed: around.listed };
}

/** The drivers in use that the lab replaces by Docker's own. */
function pluginsOf({ network, service }: Objects): string[] {
  const tasks = service.map(({ Spec }) => plain(plain(Spec)['TaskTemplate']));
  const mounts = tasks.flatMap(({ ContainerSpec }) => list(plain(ContainerSpec)['Mounts']));
  const drivers = [
    ...mounts.map((mount) => plain(plain(mount)['VolumeOptions'])['DriverConfig']),
    ...tasks.map(({ LogDriver }) => LogDriver),
  ].map((driver) => text(plain(driver)['Name']));
  const ofNetworks = network.flatMap(({ Scope, Driver }) =>
    Scope === 'swarm' && Driver !== 'overlay' ? text(Driver) : [],
  );
  return [...new Set([...ofNetworks, ...drivers.filter(isPlugin)])];
}
