import { goalOf } from '../../../lessons/checks/definitions/combinations.ts';
import type { RealCondition } from '../../../lessons/checks/predicate.ts';
import { asCommand, firstHost } from '../../../lessons/model/actions.ts';
import type { Action, Command, Lesson } from '../../../lessons/model/schema.ts';
import { startOf } from '../../../lessons/model/starts.ts';
import { invocationsIn } from '../../../shell/invocations.ts';
import { quoted } from '../../../shell/shell-word.ts';
import { inPlace, waitFor } from './conditions.ts';

/*
 * The kit's set-up scripts and the course's recordings (`tests/conformance/course`) are both written from these
 * operations, so a change here can make the recordings stale.
 */

type MachineAction = 'powerup' | 'powerdown' | 'start' | 'stop' | 'cut' | 'mend' | 'mtu';

/** One thing to do on real hosts. A later command refers to a captured value as `$NAME`. */
export type Operation = { host: string } & (
  | { kind: 'cmd'; cmd: string }
  | { kind: 'until'; cmd: string; limit: number; goal?: string | undefined }
  | { kind: 'capture'; cmd: string; var: string }
  | { kind: 'sleep'; seconds: number }
  | { kind: 'file'; path: string; content: string }
  /** `target` is a host, or the two hosts of a link and any size in bytes, separated by spaces. */
  | { kind: 'machine'; action: MachineAction; target: string }
  | { kind: 'swarm'; hosts: string[] }
);

/** The most seconds that a wait may take. It is generous because everything is slow in a recording with the mesh. */
const waitLimit = 180;

/** Gets the output of a command that runs in the background. */
export const backgroundLog = '/tmp/background.log';

const taskNodes = (service: string, filter = ''): string =>
  `docker service ps ${filter}--format '{{.Node}}' ${service} | grep .`;

/** Commands that find the hosts that lessons name by a service (see `src/lessons/model/places.ts`). */
const places: Readonly<Record<string, (service: string) => string>> = {
  node: (service) => `${taskNodes(service, '-f desired-state=running ')} | head -1`,
  before: (service) => `${taskNodes(service, '-f desired-state=shutdown ')} | head -1`,
  other: (service) =>
    `docker node ls --format '{{.Hostname}} {{.Status}} {{.Availability}}' | awk '/Ready Active/ { print $1 }' | grep -vxF "$(${taskNodes(service)})" | tail -1`,
};

/** The seconds of a command line that only sleeps. */
export const secondsSlept = (line: string): number | undefined => Number(/^sleep (\d+)$/.exec(line)?.[1]) || undefined;

/** What a command line tells systemd to do with the engine, in order. */
export const engineVerbs = (line: string): string[] =>
  invocationsIn(line).flatMap(({ program, args: [verb = '', unit], depth }) =>
    program === 'systemctl' && unit === 'docker' && depth === 0 && ['stop', 'start', 'restart'].includes(verb)
      ? verb
      : [],
  );

/** Turns a lesson's actions into operations on real hosts. It keeps track of which hosts are running. */
export abstract class OperationWriter {
  readonly #lesson: Lesson;
  readonly #hosts: readonly string[];
  readonly #off = new Set<string>();
  /** The hosts whose engine the lesson has stopped. */
  readonly #stopped = new Set<string>();
  /** The first host, until the lesson switches it off. */
  #home: string;

  constructor(lesson: Lesson) {
    this.#lesson = lesson;
    this.#hosts = startOf(lesson.start).hosts.map(({ name }) => name);
    this.#home = firstHost(lesson);
  }

  protected abstract add(operation: Operation): void;

  /** The error for an action that has no operation. */
  protected abstract unsupported(what: string): Error;

  /** The hosts that have power after the operations so far. */
  get poweredHosts(): string[] {
    return this.#hosts.filter((host) => !this.#off.has(host));
  }

  /** Whether a manager has power to evaluate waits and show the state. */
  get canObserve(): boolean {
    return !this.#off.has(this.#observer);
  }

  /** The manager that evaluates waits and shows the state. */
  get #observer(): string {
    const isUp = (host: string): boolean => !this.#off.has(host) && !this.#stopped.has(host);
    return [this.#home, ...this.#hosts.filter((host) => host.includes('manager'))].find(isUp) ?? this.#home;
  }

  formSwarm(hosts: readonly string[]): void {
    this.add({ kind: 'swarm', host: this.#observer, hosts: [...hosts] });
  }

  /** @throws Error for an action that has no operation */
  perform(action: Action): void {
    if (typeof action === 'string' || 'line' in action) return this.run(action);
    if ('until' in action) {
      const condition = waitFor(action.until);
      if (!condition) throw this.unsupported(`the wait for ${action.until.name}`);
      return this.wait(condition, goalOf(action.until).en);
    }
    if (action.type === 'file.write') {
      const { host, path, content } = action;
      return this.add({ kind: 'file', host, path, content: content.replace(/\n?$/, '\n') });
    }
    if (action.type === 'request') {
      const form = action.form === undefined ? '' : `-d ${quoted(action.form)} `;
      return this.observe(`curl -s -o /dev/null -w '%{http_code}' ${form}${action.url}`);
    }
    // Real hosts have no visitors. Where their requests matter, the caller adds a `curl` loop.
    if (action.type === 'visitors' || action.type === 'drill.request') return;
    if (action.type === 'power') return this.#power(action.host, action.on);
    if (action.type === 'engine') {
      this.#noteEngine(action.host, action.running);
      return this.#machine(action.running ? 'start' : 'stop', action.host);
    }
    if (action.type === 'link' && !action.oneWay)
      return this.#machine(action.cut ? 'cut' : 'mend', action.between.join(' '));
    if (action.type === 'link.quality' && action.mtu && action.latency === 0 && action.loss === 0)
      return this.#machine('mtu', `${action.between.join(' ')} ${action.mtu}`);
    throw this.unsupported(`the action ${JSON.stringify(action)}`);
  }

  run(command: string | Command): void {
    const { host, line } = asCommand(this.#lesson, command)!;
    const seconds = secondsSlept(line);
    if (seconds) return this.sleep(seconds);
    let cmd = this.#withVariables(line);
    const [, before, service] = /^@(before:)?(.+)$/.exec(host) ?? [];
    // The scheduler chooses this host, so it differs from run to run.
    if (service) cmd = `ssh ${this.#locate(before ? 'before' : 'node', service)} ${quoted(cmd)}`;
    if (cmd.endsWith(' &')) cmd = `(${cmd.slice(0, -2)}) > ${backgroundLog} 2>&1 &`;
    this.add({ kind: 'cmd', host: service ? this.#observer : host, cmd });
    for (const verb of engineVerbs(line)) this.#noteEngine(host, verb !== 'stop');
  }

  /** Runs a command on a manager. */
  observe(cmd: string): void {
    this.add({ kind: 'cmd', host: this.#observer, cmd });
  }

  /** @param goal what it waits for, in English */
  wait({ command, lasting }: RealCondition, goal?: string): void {
    this.add({ kind: 'until', host: this.#observer, cmd: command, limit: waitLimit, goal });
    if (!lasting) return;
    this.sleep(lasting);
    this.confirm({ command }, goal);
  }

  /** Requires a condition to hold already. */
  confirm({ command }: RealCondition, goal?: string): void {
    this.add({ kind: 'until', host: this.#observer, cmd: command, limit: 1, goal });
  }

  sleep(seconds: number): void {
    this.add({ kind: 'sleep', host: this.#observer, seconds });
  }

  #withVariables(line: string): string {
    return line
      .replace(/\{(worker|manager)-token\}/g, (_, role: string) =>
        this.#capture(`${role.toUpperCase()}_TOKEN`, `docker swarm join-token -q ${role}`),
      )
      .replace(/\{(node|before|other):([\w-]+)\}/g, (_, place: string, service: string) =>
        this.#locate(place, service),
      );
  }

  /** Finds a host by a service, and returns the variable that holds its name. */
  #locate(place: string, service: string): string {
    if (place === 'node') this.wait({ command: inPlace(service) }, `${service} is running`);
    return this.#capture(place.toUpperCase(), places[place]!(service));
  }

  /** Stores a command's output in a variable, and returns the text that refers to it. */
  #capture(name: string, cmd: string): string {
    this.add({ kind: 'capture', host: this.#observer, var: name, cmd });
    return `$${name}`;
  }

  /** Lessons switch hosts to the state that they need, whichever state these are in. Real hosts are switched only if they need to be. */
  #power(host: string, on: boolean): void {
    if (on !== this.#off.has(host)) return;
    if (on) this.#off.delete(host);
    else this.#off.add(host);
    this.#stopped.delete(host);
    if (this.#off.has(this.#home)) this.#home = this.#observer;
    this.#machine(on ? 'powerup' : 'powerdown', host);
  }

  #noteEngine(host: string, running: boolean): void {
    if (running) this.#stopped.delete(host);
    else this.#stopped.add(host);
  }

  #machine(action: MachineAction, target: string): void {
    this.add({ kind: 'machine', host: this.#observer, action, target });
  }
}
