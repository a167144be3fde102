import { basename, extname } from 'node:path';

/* Parses scenarios. docs/contributing/recording.md describes the format. */

export interface HostAddress {
  host: string;
  addr: string;
}

export type MachineAction = 'powerdown' | 'powerup' | 'stop' | 'start';

export type Pair = [string, string];

export type Action =
  | { kind: 'cmd'; cmd: string; tty: boolean; interruptAfter?: number }
  | { kind: 'sleep'; seconds: number }
  | { kind: 'file'; path: string; content: string }
  | { kind: 'capture'; variable: string; cmd: string }
  | { kind: 'until'; limit: number; cmd: string }
  | { kind: 'swarm'; hosts: string[] }
  | { kind: 'machine'; action: MachineAction; target: string }
  | { kind: 'link'; action: 'cut' | 'mend'; between: Pair }
  | { kind: 'link'; action: 'mtu'; between: Pair; mtu: number };

export type ScenarioStep = Action & { host: string; line: number };

export interface Scenario {
  file: string;
  /** The file's name without its extension. */
  name: string;
  title: string;
  nodes: HostAddress[];
  /** Whether it needs virtual IPs or the routing mesh. */
  mesh: boolean;
  images: 'stand-ins' | 'real';
  /** Seconds after which a command is cut short. */
  timeout: number;
  steps: ScenarioStep[];
}

type Settings = Omit<Scenario, 'file' | 'name' | 'steps'>;

/** A mistake in a scenario. The message starts with the file and the line. */
export class ScenarioError extends Error {
  constructor(file: string, line: number, problem: string) {
    super(`${file}:${line}: ${problem}`);
  }
}

/** A mistake in the line that is being read. */
class Mistake extends Error {}

const numberedHosts: readonly HostAddress[] = [
  'swarm-manager',
  'swarm-worker1',
  'swarm-worker2',
  'swarm-manager2',
  'swarm-manager3',
  'swarm-worker3',
].map((host, i) => ({ host, addr: `192.168.99.${101 + i}` }));
const builder: HostAddress = { host: 'builder', addr: '192.168.99.106' };
const office: HostAddress = { host: 'office', addr: '192.168.99.107' };
export const standardHosts: readonly HostAddress[] = [...numberedHosts, builder, office];

const machineActions: readonly MachineAction[] = ['powerdown', 'powerup', 'stop', 'start'];
const convergenceLimit = { usual: 60, mesh: 300 };
const longestWait = 86_400;

/** @param defaultNodes the hosts of a scenario without `# nodes:` */
export function parseScenario(
  text: string,
  file: string,
  defaultNodes: readonly HostAddress[] = numberedHosts.slice(0, 3),
): Scenario {
  const lines = text.replace(/^\uFEFF/, '').split(/\r?\n/);
  const steps: ScenarioStep[] = [];
  const settings: Settings = {
    title: '',
    nodes: [...defaultNodes],
    mesh: false,
    images: 'stand-ins',
    timeout: 100,
  };
  let host: string | undefined;
  for (let i = 0; i < lines.length; i++) {
    const [source, line] = [lines[i]!, i + 1];
    const add = (action: Action): void => {
      host ??= settings.nodes[0]!.host;
      steps.push({ ...action, host, line });
    };
    try {
      const [word, rest] = firstWord(source);
      if (source.startsWith('#')) {
        const setting = parseSetting(source);
        if (setting.nodes && host !== undefined) throw new Mistake('"# nodes:" must come before the first step');
        Object.assign(settings, setting);
      } else if (source.startsWith('@')) {
        host = knownHost(source.slice(1).trim(), settings.nodes);
      } else if (word === '%file') {
        const end = lines.indexOf('%end', i);
        if (end < 0) throw new Mistake('%file has no matching %end');
        const content = `${lines.slice(i + 1, end).join('\n')}\n`;
        add({ kind: 'file', path: required(rest, 'a path').trim(), content });
        i = end;
      } else if (source.trim() !== '') {
        add(parseAction(word, rest, settings));
      }
    } catch (error) {
      throw error instanceof Mistake ? new ScenarioError(file, line, error.message) : error;
    }
  }
  return { file, name: basename(file, extname(file)), ...settings, steps };
}

/** Any other line that starts with `#` is a comment, and sets nothing. */
function parseSetting(source: string): Partial<Settings> {
  const [, name, rest = ''] = /^# (\w+):(.*)$/s.exec(source) ?? [];
  const value = rest.trim();
  switch (name) {
    case 'title':
      return { title: value };
    case 'nodes':
      return { nodes: parseNodes(required(value, 'a number or a list of hosts')) };
    case 'mesh':
      return { mesh: oneOf(value, ['yes', 'no']) === 'yes' };
    case 'images':
      return { images: oneOf(value, ['stand-ins', 'real']) };
    case 'timeout':
      return { timeout: seconds(value) };
    default:
      return {};
  }
}

function parseNodes(value: string): HostAddress[] {
  if (/^[1-6]$/.test(value)) return numberedHosts.slice(0, Number(value));
  const nodes = value.split(/\s+/).map(parseNode);
  const repeated = nodes.flatMap(({ host, addr }) => [host, addr]).find((word, i, all) => all.indexOf(word) < i);
  if (repeated !== undefined) throw new Mistake(`${repeated} is listed twice`);
  return nodes;
}

function parseNode(word: string): HostAddress {
  const standard = /^\d$/.test(word)
    ? numberedHosts[Number(word) - 1]
    : standardHosts.find(({ host }) => word === host);
  if (standard) return standard;
  const [, host, addr, last] = /^([a-z][a-z0-9-]{0,62})=(192\.168\.99\.([1-9]\d*))$/.exec(word) ?? [];
  if (host && addr && Number(last) >= 2 && Number(last) <= 254) return { host, addr };
  throw new Mistake(`expected 1 to 6, a standard host or NAME=192.168.99.N (N from 2 to 254), found "${word}"`);
}

function parseAction(word: string, rest: string, settings: Settings): Action {
  switch (word) {
    case '$':
    case '$tty':
      return { kind: 'cmd', cmd: required(rest, 'a command'), tty: word === '$tty' };
    case '$int':
    case '$ttyint': {
      const [delay, cmd] = firstWord(rest);
      return { kind: 'cmd', interruptAfter: seconds(delay), cmd: required(cmd, 'a command'), tty: word === '$ttyint' };
    }
    case '~':
      return { kind: 'sleep', seconds: seconds(rest.trim()) };
    case '!':
      return parseDirective(...firstWord(rest), settings);
    default:
      throw new Mistake(
        `expected a line that starts with $, $tty, $int, $ttyint, ~, !, @, %file or #, found "${word}"`,
      );
  }
}

function parseDirective(word: string, rest: string, { nodes, mesh }: Settings): Action {
  const directive = oneOf(word, ['capture', 'until', 'conv', 'swarm', 'cut', 'mend', 'mtu', ...machineActions]);
  const [first, others] = firstWord(rest);
  const words = rest.trim().split(/\s+/);
  switch (directive) {
    case 'capture':
      if (!/^[A-Z][A-Z0-9_]*$/.test(first)) throw new Mistake(`expected a variable such as TOKEN, found "${first}"`);
      return { kind: 'capture', variable: first, cmd: required(others, 'a command') };
    case 'until':
      return { kind: 'until', limit: seconds(first), cmd: required(others, 'a command') };
    case 'conv': {
      const row = `${first} ${others.trim()}`;
      if (!/^[\w.-]+ \d+\/\d+[\w ()/]*$/.test(row)) throw new Mistake('expected a service and replicas: web 2/2');
      const cmd = `docker service ls --format '{{.Name}} {{.Replicas}}' | grep -q '^${row}'`;
      return { kind: 'until', limit: convergenceLimit[mesh ? 'mesh' : 'usual'], cmd };
    }
    case 'swarm':
      return { kind: 'swarm', hosts: words.map((name) => knownHost(name, nodes)) };
    case 'cut':
    case 'mend':
      return { kind: 'link', action: directive, between: pairOf(words, nodes) };
    case 'mtu': {
      const size = words.at(-1)!;
      if (!/^[1-9]\d{2,3}$/.test(size)) throw new Mistake(`expected an MTU from 100 to 9999, found "${size}"`);
      return { kind: 'link', action: directive, between: pairOf(words.slice(0, -1), nodes), mtu: Number(size) };
    }
    default:
      return { kind: 'machine', action: directive, target: knownHost(rest.trim(), nodes) };
  }
}

function pairOf([a = '', b = '', ...others]: readonly string[], nodes: readonly HostAddress[]): Pair {
  if (a === b || others.length > 0) throw new Mistake('expected two different hosts');
  return [knownHost(a, nodes), knownHost(b, nodes)];
}

function firstWord(text: string): [word: string, rest: string] {
  const [, word = '', rest = ''] = /^([^ \t]*)[ \t]*(.*)$/s.exec(text) ?? [];
  return [word, rest];
}

function required(text: string, what: string): string {
  if (text.trim() === '') throw new Mistake(`expected ${what}`);
  return text;
}

function seconds(text: string): number {
  if (/^\d+(\.\d+)?$/.test(text) && Number(text) <= longestWait) return Number(text);
  throw new Mistake(`expected a number of seconds up to ${longestWait}, found "${text}"`);
}

function oneOf<const T extends string>(word: string, choices: readonly T[]): T {
  const choice = choices.find((candidate) => candidate === word);
  if (choice === undefined) throw new Mistake(`expected one of ${choices.join(', ')}, found "${word}"`);
  return choice;
}

const knownHost = (name: string, nodes: readonly HostAddress[]): string =>
  oneOf(
    name,
    nodes.map(({ host }) => host),
  );
