import { releasesFor } from '../emulator/api/releases.ts';
import { createEngine, createRegistry, type Engine, type Registry } from '../emulator/engine/index.ts';
import {
  createHost,
  Errno,
  Processors,
  type FileSystem,
  type Host,
  type HubLoader,
  type ImageDefinition,
  type Process,
  type ShellReport,
  type TreeSource,
} from '../emulator/host/index.ts';
import { packageList, packageListFor } from '../emulator/host/packages.ts';
import { Fabric } from '../emulator/net/index.ts';
import { userland } from '../emulator/programs/index.ts';
import { Budget, Chance, Clock, lazy, load, second, Signal, type Micros, type Trace } from '../emulator/sim/index.ts';
import { Journal } from './journeys/journal.ts';
import type { HostSpec, LabHeader } from './port.ts';

/** A machine with its engine. */
export interface Machine {
  readonly spec: HostSpec;
  readonly host: Host;
  readonly engine: Engine;
}

/** The emulated cluster of a lab. */
export interface Cluster {
  readonly clock: Clock;
  readonly fabric: Fabric;
  readonly registry: Registry;
  /** The ways that the latest requests and lookups took. */
  readonly journal: Journal;
  /** By host name, in the order of the topology, followed by the hosts that were added later. */
  readonly machines: ReadonlyMap<string, Machine>;
  /** Adds a host with a free name and address, and switches it on. */
  readonly addHost: (spec: HostSpec) => void;
  readonly hostAdded: Signal<Machine>;
  /** A host has been switched off or on. */
  readonly powerChanged: Signal<Host>;
  /** The commands of all interactive shells, those in containers included. */
  readonly shellReports: Signal<ShellReport & { readonly host: string }>;
  /** What any process writes to its standard output or standard error. */
  readonly outputs: Signal<{ readonly process: Process; readonly text: string }>;
}

/** A trace that also follows the cluster itself. */
export interface Recorder extends Trace {
  /** Called before the cluster has any hosts. */
  watch: (cluster: Cluster) => void;
}

const internet = () => import('../emulator/internet/index.ts');

/** The hosts are switched on this long before the lab's start, so that a lab opens with a stable cluster. */
const bootTime: Micros = 60 * second;

/**
 * Creates the machines of a topology and switches them on, `bootTime` before the lab's start.
 * @param images the catalogue
 * @param cached the images of the catalogue that each host has from the start: all, or references such as `nginx:1.25`
 * @param hub further images, which can be pulled
 */
export function createCluster(
  header: LabHeader,
  images: readonly ImageDefinition[],
  cached: 'all' | readonly string[],
  hub?: HubLoader,
  recorder?: Recorder,
  maxTasks = Infinity,
): Cluster {
  const clock = new Clock(header.start - bootTime, recorder, undefined, new Budget(maxTasks));
  const fabric = new Fabric(clock, new Chance(`${header.seed}/fabric`));
  fabric.pages = function* (request) {
    return (yield* load(internet)).respond(request);
  };
  const registry = createRegistry(images, hub, header.own, header.twin?.images);
  const machines = new Map<string, Machine>();
  let programs: ReturnType<typeof userland> | undefined;
  const ids = new Map(Object.entries(header.twin?.ids ?? {}));
  const processors = new Processors(clock, header.topology.hosts.length);
  const releases = releasesFor(header.topology.engine);
  const hostAdded = new Signal<Machine>();
  const powerChanged = new Signal<Host>();
  const shellReports: Cluster['shellReports'] = new Signal();
  const outputs: Cluster['outputs'] = new Signal();
  const onOutput: Host['reportOutput'] = (process, text) => outputs.emit({ process, text });
  let hostsFile = `127.0.0.1\tlocalhost\n\n${header.topology.hosts.map(hostsEntry).join('')}`;
  const startMachine = (spec: HostSpec): Machine => {
    const chance = new Chance(`${header.seed}/${spec.name}`, ids);
    const onCommand = (report: ShellReport): void => shellReports.emit({ ...report, host: spec.name });
    const onPower = (): void => powerChanged.emit(host);
    const host = createHost({ ...spec, releases, clock, chance, fabric, processors, onCommand, onOutput, onPower });
    install(host.root.files, (programs ??= userland()));
    install(host.root.files, dockerClient);
    host.root.files.writeFile('/etc/hosts', hostsFile);
    if (spec.engine !== undefined)
      host.root.files.writeFile(packageList, packageListFor(releases, spec.engine), { parents: true });
    const machine = { spec, host, engine: createEngine({ host, registry, cached }) };
    machines.set(spec.name, machine);
    host.powerOn();
    return machine;
  };
  const addHost = (spec: HostSpec): void => {
    const others = [...machines.values()].map(({ host }) => host);
    for (const host of others) appendTo(host.root.files, '/etc/hosts', hostsEntry(spec));
    hostsFile += hostsEntry(spec);
    // An unplugged cable is a cut link to every other host, so it needs one more.
    const unplugged = others.filter(
      (host) => others.length > 1 && others.every((peer) => peer === host || fabric.lane(host.name, peer.name).cut),
    );
    const machine = startMachine(spec);
    for (const { name } of unplugged)
      fabric.impair([fabric.lane(name, spec.name), fabric.lane(spec.name, name)], { cut: true });
    hostAdded.emit(machine);
  };
  const journal = new Journal(fabric, machines);
  const cluster = {
    clock,
    fabric,
    registry,
    journal,
    machines,
    addHost,
    hostAdded,
    powerChanged,
    shellReports,
    outputs,
  };
  recorder?.watch(cluster);
  for (const spec of header.topology.hosts) hostAdded.emit(startMachine(spec));
  return cluster;
}

const hostsEntry = ({ name, address }: HostSpec): string => `${address}\t${name}\n`;

/** Appends to a file, unless the user has deleted it or filled the disk. */
function appendTo(files: FileSystem, path: string, text: string): void {
  try {
    files.writeFile(path, files.readFile(path) + text);
  } catch (error) {
    if (!(error instanceof Errno)) throw error;
  }
}

const dockerClient: TreeSource = {
  '/etc/docker': { directory: true },
  '/usr/bin/docker': lazy(() => import('../emulator/docker/index.ts'), 'docker'),
  '/usr/local/bin/docker-compose': lazy(() => import('../emulator/docker/index.ts'), 'dockerCompose'),
  '/usr/share/bash-completion/completions/docker': lazy(
    () => import('../emulator/docker/index.ts'),
    'dockerCompletion',
  ),
};

/** Writes a list of files to a file system and creates missing directories. */
function install(files: FileSystem, source: TreeSource): void {
  for (const [path, entry] of Object.entries(source)) {
    if (typeof entry === 'function') {
      files.writeProgram(path, entry);
      continue;
    }
    const parent = path.slice(0, path.lastIndexOf('/'));
    if (parent !== '' && !files.exists(parent)) files.mkdir(parent, { parents: true });
    if (typeof entry === 'string') files.writeFile(path, entry);
    else if ('link' in entry) {
      if (files.exists(path)) files.remove(path);
      files.symlink(entry.link, path);
    } else if ('directory' in entry) files.mkdir(path, { parents: true, ...(entry.mode ? { mode: entry.mode } : {}) });
    else files.writeFile(path, entry.content, entry);
  }
}
