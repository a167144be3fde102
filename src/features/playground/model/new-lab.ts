import { engineFor } from '../../../emulator/api/releases.ts';
import { defaultTerminalSize } from '../../../client/run.ts';
import { terminalOf } from '../../../lab/script/tabs.ts';
import type { SavedLab } from '../../../client/storage/saved-lab.ts';
import { headerOf, onEngine } from '../../../lab/script/header.ts';
import type { HostSpec, Input, ScriptLine, Topology } from '../../../lab/index.ts';
import { fileWrites, hostNames, type CourseLab } from '../../../lessons/model/course-lab.ts';
import { starts } from '../../../lessons/model/starts.ts';
import type { LinkedStack } from '../../../sharing/index.ts';
import { quoted } from '../../../shell/shell-word.ts';
import { second } from '../../../lab/time.ts';
import { sampleApps, setupOf, type SampleAppName } from './sample-apps.ts';

/* The states in which the playground's labs start. */

export interface NewLabOptions {
  readonly managers: number;
  readonly workers: number;
  /** Hosts that haven't joined the swarm. */
  readonly standalone: number;
  /** Whether the managers and workers already form a swarm. */
  readonly hasSwarm: boolean;
  /** The number of zones that the hosts are spread across. */
  readonly zones: number;
  /** One-way latency in milliseconds between zones, or between all hosts if there's only one zone; 0 for a LAN. */
  readonly latency: number;
  readonly app: SampleAppName | undefined;
}

export const defaultOptions: NewLabOptions = {
  managers: 3,
  workers: 2,
  standalone: 0,
  hasSwarm: true,
  zones: 1,
  latency: 0,
  app: undefined,
};

export const maxPlaygroundHosts = 30;
export const maxManagers = 7;

const seed = 'lab';

/** How many managers can fail before the swarm loses its quorum. */
export const faultTolerance = (managers: number): number => Math.ceil(managers / 2) - 1;

/** `a`, `b` … in turn, so that the managers are spread too. */
const zoneOf = (i: number, zones: number): string => 'abcdefg'.charAt(i % zones);

function topologyOf({ managers, workers, standalone, hasSwarm, zones, latency }: NewLabOptions): Topology {
  const names = [
    ...Array.from({ length: managers }, (_, i) => (i === 0 ? 'swarm-manager' : `swarm-manager${i + 1}`)),
    ...Array.from({ length: workers }, (_, i) => `swarm-worker${i + 1}`),
    ...Array.from({ length: standalone }, (_, i) => `host${i + 1}`),
  ];
  const hosts = names.map((name, i) => ({
    name,
    address: `192.168.99.${101 + i}`,
    ...(zones > 1 ? { place: zoneOf(i, zones) } : {}),
  }));
  return {
    hosts,
    ...(hasSwarm ? { swarm: names.slice(0, managers + workers) } : {}),
    ...(latency > 0 ? { latency: latency * 1000 } : {}),
  };
}

/** A lab that gets these inputs at its start, and is shown `seconds` later. */
export function labWith(topology: Topology, inputs: readonly Input[] = [], seconds = 0): SavedLab {
  const header = headerOf(topology, seed);
  const lines = inputs.map((input, seq): ScriptLine => ({ at: header.start, seq, input }));
  return { header, lines, now: header.start + seconds * second };
}

export function newLab(options: NewLabOptions): SavedLab {
  const topology = topologyOf(options);
  const { hosts, swarm } = topology;
  if (!swarm) return labWith(topology);
  const { zones, app } = options;
  const inputs: Input[] = [];
  if (zones > 1) {
    const labels = swarm.map((name, i) => `docker node update --label-add zone=${zoneOf(i, zones)} ${name}`);
    inputs.push({ type: 'exec', id: 'zones', host: hosts[0]!.name, command: labels.join('\n') });
  }
  if (app) inputs.push(setupOf(app, topology));
  return labWith(topology, inputs, app && sampleApps[app].seconds);
}

/**
 * The labs that are one click away. Their names appear in addresses (`?lab=S3`) and in storage, so they must not change.
 * Nothing is stored for one until somebody works in it.
 */
export const startingPoints = {
  'example-shop': () => newLab({ ...defaultOptions, app: 'shop' }),
  'example-votes': () => newLab({ ...defaultOptions, managers: 1, app: 'votes' }),
  'example-trouble': () => newLab({ ...defaultOptions, app: 'trouble' }),
  T3: () => labWith(starts.T3),
  S3: () => labWith(starts.S3),
  'M3+2': () => labWith(starts['M3+2']),
} as const satisfies Record<string, () => SavedLab>;

/** The starting point with a course's own hosts and files. */
export const courseLabName = 'course-lab';

export type StartingPoint = keyof typeof startingPoints | typeof courseLabName;

export const isStartingPoint = (name: string): name is StartingPoint =>
  name === courseLabName || Object.hasOwn(startingPoints, name);

/** The lab that the playground opens with. */
export const exampleOf = (course: CourseLab | undefined): StartingPoint =>
  course?.isStartingPoint ? courseLabName : 'example-shop';

/** Commands write a course's files, because a `file.write` would count as the learner's work, which Undo takes back. */
export function courseFiles({ files, start }: CourseLab): Input[] {
  return fileWrites(files, hostNames(start)).map(({ host, path, content }, i) => ({
    type: 'exec',
    id: `file.${i}`,
    host,
    command: `mkdir -p ${quoted(path.replace(/[^/]*$/, ''))} && printf %s ${quoted(content)} > ${quoted(path)}`,
  }));
}

/**
 * Gives a new lab the course's images and engine. An imported swarm stays a true copy: it doesn't get the images, and
 * has Engine 29 if one of its nodes does.
 */
export function inCourse(lab: SavedLab, course: CourseLab | undefined, engine = course?.start.engine): SavedLab {
  const { header } = lab;
  if (!header.twin) return { ...lab, header: { ...onEngine(header, engine), ...(course?.own && { own: course.own }) } };
  const has29 = header.topology.hosts.some((host) => engineFor(host.engine) === 29);
  return { ...lab, header: onEngine(header, has29 ? 29 : 28) };
}

/** The only command that a lab from a stack link runs. */
export const deployCommand = (name: string): string => `docker stack deploy -d -c ${name}.yml ${name}`;

/** A lab that deploys a stack file. The command is typed into the terminal, so that its output and errors are visible. */
export function stackLab({ name, file }: LinkedStack): SavedLab {
  const host = starts.S3.hosts[0]!.name;
  const terminal = terminalOf(host);
  // The shell needs a moment to print its prompt.
  const { header, lines, now } = labWith(
    starts.S3,
    [
      { type: 'file.write', host, path: `/root/${name}.yml`, content: file },
      { type: 'terminal.open', terminal, host, ...defaultTerminalSize },
    ],
    1,
  );
  const input: Input = { type: 'terminal.input', terminal, data: `${deployCommand(name)}\r` };
  return { header, lines: [...lines, { at: now, seq: lines.length, input }], now };
}

/** A free name and address for another host; undefined if the lab is full. */
export function nextHost(hosts: readonly HostSpec[]): HostSpec | undefined {
  if (hosts.length >= maxPlaygroundHosts) return undefined;
  const subnet = hosts[0]!.address.replace(/\d+$/, '');
  let [n, octet] = [1, 101];
  while (hosts.some(({ name }) => name === `swarm-worker${n}`)) n++;
  while (hosts.some(({ address }) => address === `${subnet}${octet}`)) octet++;
  return { name: `swarm-worker${n}`, address: `${subnet}${octet}` };
}
