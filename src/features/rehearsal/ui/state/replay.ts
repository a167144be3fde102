import type { Micros } from '../../../../client/phase.ts';
import { terminalOf } from '../../../../lab/script/tabs.ts';
import type { SavedLab } from '../../../../client/storage/saved-lab.ts';
import type { Input, ScriptLine, Topology } from '../../../../lab/index.ts';
import type { Finding, Rehearsal } from '../../model/index.ts';
import { second } from '../../../../lab/time.ts';

/* Turns a trial's script into a lab for people to watch. */

export interface Replay {
  readonly lab: SavedLab;
  /** The moment at which the lab opens, paused. */
  readonly pauseAt: Micros;
  /** When the trial's last command or fault began. Earlier requests only probed the ports. */
  readonly since: Micros;
}

type Line = Pick<ScriptLine, 'at' | 'input'>;

/** Time for the last command to print its output, and for a request to fail. It's shorter than the gap between requests. */
const margin: Micros = 0.4 * second;
/** A trial's commands start with a change of directory and with exports, whose quoted values may contain anything. */
const trialCommand = /^(cd (?:'[^']*'|\\.|[^'\\])*?); (docker .*)$/;
/** The terminal's shell reads the exports from this file, because a tab or a line break can't be typed into it. */
const exportsPath = '/tmp/variables.sh';
/** The commands that change the swarm. The others only inspect or prepare it. */
const isShown = (command: string): boolean => /^docker (stack deploy|service update) \P{Cc}*$/u.test(command);
/** Docker accepts no other characters in a service's name, and none of them means anything to a shell. */
const isServiceName = (name: string): boolean => /^\w[\w.-]*$/.test(name);

/** Writes the lines that type commands into terminals. */
class Typist {
  readonly hosts = new Set<string>();
  readonly #prefixes = new Map<string, string>();

  type(at: Micros, host: string, command: string): Line {
    this.hosts.add(host);
    return { at, input: { type: 'terminal.input', terminal: terminalOf(host), data: `${command}\r` } };
  }

  /** The lines, after those that open the terminals at `start`. */
  script(start: Micros, lines: readonly Line[]): ScriptLine[] {
    const terminals = [...this.hosts].map((host): Line => ({
      at: start,
      input: { type: 'terminal.open', terminal: terminalOf(host), host, cols: 135, rows: 24 },
    }));
    return [...terminals, ...lines].map((line, seq) => ({ ...line, seq }));
  }

  /** A trial runs its commands out of sight. This types those that matter into the host's terminal instead. */
  reveal(line: Line): Line[] {
    const { at, input } = line;
    if (input.type !== 'exec') return [line];
    const [, prefix, command = ''] = trialCommand.exec(input.command) ?? [];
    if (prefix === undefined) return [line];
    const write: Line = { at, input: { type: 'file.write', host: input.host, path: exportsPath, content: prefix } };
    const isSetUp = this.#prefixes.get(input.host) === prefix;
    const setUp = isSetUp ? [] : [write, this.type(at, input.host, `source ${exportsPath}; clear`)];
    this.#prefixes.set(input.host, prefix);
    return [...setUp, isShown(command) ? this.type(at, input.host, command) : line];
  }
}

/** Whether a finding can be watched in a lab. */
export const canWatch = ({ scripts }: Rehearsal, { moment }: Finding): boolean =>
  moment !== undefined && Object.hasOwn(scripts, moment.trial);

/** Whether a finding is about the routing mesh's ports, which `docker service ps` doesn't list. */
export const isAboutPorts = ({ kind }: Finding): boolean => /^(exposed|removed|silent)-port$/.test(kind);

/** Requests to other services would draw the wrong paths on the map. */
function isRelevant({ release, losses }: Rehearsal, { service }: Finding, input: Input): boolean {
  if (input.type !== 'request' || service === undefined) return true;
  const measured = [release, ...losses].flatMap((each) => each?.services ?? []);
  const port = Number(/:(\d+)\/$/.exec(input.url)?.[1]);
  return !measured.some((other) => other.service !== service && other.ports.some((each) => each.port === port));
}

/** A manager that's still on after some lines, preferably the one that was used last. */
function managerAfter(
  lines: readonly Line[],
  used: readonly string[],
  { hosts, managers }: Topology,
): string | undefined {
  const off = lines.flatMap(({ input }) => (input.type === 'power' && !input.on ? [input.host] : []));
  // An invented swarm lists its managers first.
  return [...used.toReversed(), ...(managers ?? hosts.map(({ name }) => name))].find((host) => !off.includes(host));
}

/**
 * The lab of the trial in which a finding can be seen. Its commands appear in the terminal, followed at the finding's moment
 * by a list of the tasks or ports. The script goes on past that moment, so that Play shows what happens next.
 */
export function replayOf(rehearsal: Rehearsal, finding: Finding): Replay | undefined {
  const { moment, service } = finding;
  if (!moment || !canWatch(rehearsal, finding)) return undefined;
  const { header, lines: recorded } = rehearsal.scripts[moment.trial]!;
  const typist = new Typist();
  const lines = recorded
    .filter(({ input }) => isRelevant(rehearsal, finding, input))
    .flatMap(({ at, input }) => typist.reveal({ at, input }));
  const [past, future] = [lines.filter(({ at }) => at <= moment.at), lines.filter(({ at }) => at > moment.at)];
  const since = past.findLast(({ input }) => input.type === 'terminal.input' || input.type === 'power')?.at ?? 0;

  const host = managerAfter(past, [...typist.hosts], header.topology);
  const name = `${rehearsal.name}_${service ?? ''}`;
  const listsTasks = service !== undefined && isServiceName(name) && !isAboutPorts(finding);
  const query = listsTasks ? `service ps ${name}` : `stack services ${rehearsal.name}`;
  // After a refusal, Docker's error is the evidence.
  const evidence =
    host === undefined || rehearsal.refusal !== undefined ? [] : [typist.type(moment.at, host, `docker ${query}`)];
  const all = typist.script(header.start, [...past, ...evidence, ...future]);
  const pauseAt = moment.at + margin;
  return { lab: { header, lines: all, now: Math.max(pauseAt, all.at(-1)?.at ?? 0) + 10 * second }, pauseAt, since };
}

/** The rehearsal's own lab as it is after the deployment, without its visitors and trials. */
export function deployedLab({ scripts, deployedAt, name, refusal }: Rehearsal): Replay {
  const { header, lines: recorded } = scripts['release']!;
  const typist = new Typist();
  // The next release may begin at the very moment at which the deployment has settled.
  const isLater = ({ at, input }: Line): boolean =>
    at > deployedAt || (input.type === 'exec' && /; docker service update -d --force \S+$/.test(input.command));
  const lines = recorded
    .filter((line) => line.input.type !== 'request' && !isLater(line))
    .flatMap(({ at, input }) => typist.reveal({ at, input }));
  const [host] = typist.hosts;
  const listing =
    host === undefined || refusal !== undefined ? [] : [typist.type(deployedAt, host, `docker stack services ${name}`)];
  const pauseAt = deployedAt + margin;
  return {
    lab: { header, lines: typist.script(header.start, [...lines, ...listing]), now: pauseAt },
    pauseAt,
    since: deployedAt,
  };
}
