import { asCommand, firstHost } from '../../../src/lessons/model/actions.ts';
import type { Action, Command, Expectation, Lesson } from '../../../src/lessons/index.ts';
import type { RealCondition } from '../../../src/lessons/checks/predicate.ts';
import { inPlace, waitFor } from './conditions.ts';
import type { Entry, Operation } from './script.ts';

/** The most seconds that a wait may take. It is generous because everything is slow in a recording with the mesh. */
const waitLimit = 180;

/** Seconds before each start of an engine: systemd refuses to start Docker more than three times a minute. */
const startPause = 20;

const backgroundLog = '/tmp/background.log';

const taskNodes = (service: string, filter = ''): string =>
  `docker service ps ${filter}--format '{{.Node}}' ${service} | grep .`;

/** Commands that find the hosts that lessons name by a service (see `src/lessons/model/places.ts`). */
const places: Readonly<Record<string, (service: string) => string>> = {
  node: (service) => `${taskNodes(service, '-f desired-state=running ')} | head -1`,
  before: (service) => `${taskNodes(service, '-f desired-state=shutdown ')} | head -1`,
  other: (service) =>
    `docker node ls --format '{{.Hostname}} {{.Status}} {{.Availability}}' | awk '/Ready Active/ { print $1 }' | grep -vxF "$(${taskNodes(service)})" | tail -1`,
};

const quoted = (text: string): string => `'${text.replaceAll("'", String.raw`'\''`)}'`;

/** Turns a lesson's actions into the operations of the recorder. */
export class ScriptWriter {
  readonly entries: Entry[] = [];
  /** The step that the following entries belong to. */
  step: string | undefined;
  readonly #lesson: Lesson;
  readonly #hosts: readonly string[];
  readonly #off = new Set<string>();
  /** The hosts whose engine the lesson has stopped. */
  readonly #stopped = new Set<string>();
  /** The first host, until the lesson switches it off. */
  #home: string;
  /** The host on which a command of the present step runs in the background. */
  #background: string | undefined;

  constructor(lesson: Lesson, hosts: readonly string[]) {
    this.#lesson = lesson;
    this.#hosts = hosts;
    this.#home = firstHost(lesson);
  }

  /** The manager that evaluates waits and shows the state. */
  get #observer(): string {
    const isUp = (host: string): boolean => !this.#off.has(host) && !this.#stopped.has(host);
    return [this.#home, ...this.#hosts.filter((host) => host.includes('manager'))].find(isUp) ?? this.#home;
  }

  formSwarm(hosts: readonly string[]): void {
    this.#add({ kind: 'swarm', host: this.#observer, hosts: [...hosts] });
  }

  /** @throws Error for an action that the recorder has no operation for */
  perform(action: Action): void {
    if (typeof action === 'string' || 'line' in action) return this.run(action);
    if ('until' in action) {
      const condition = waitFor(action.until);
      if (!condition) throw this.#unsupported(`the wait for ${action.until.name}`);
      return this.wait(condition);
    }
    if (action.type === 'file.write') {
      const { host, path, content } = action;
      return this.#add({ kind: 'file', host, path, content: content.replace(/\n?$/, '\n') });
    }
    if (action.type === 'request') {
      const form = action.form === undefined ? '' : `-d ${quoted(action.form)} `;
      return this.observe(`curl -s -o /dev/null -w '%{http_code}' ${form}${action.url}`);
    }
    // The recorder has no visitors. Where their requests matter, `visitor-loops.ts` stands in for them.
    if (action.type === 'visitors') return;
    if (action.type === 'power') return this.#power(action.host, action.on);
    if (action.type === 'engine') {
      this.#noteEngine(action.host, action.running);
      return this.#machine(action.running ? 'start' : 'stop', action.host);
    }
    if (action.type === 'link' && !action.oneWay)
      return this.#machine(action.cut ? 'cut' : 'mend', action.between.join(' '));
    if (action.type === 'link.quality' && action.mtu && action.latency === 0 && action.loss === 0)
      return this.#machine('mtu', `${action.between.join(' ')} ${action.mtu}`);
    throw this.#unsupported(`the action ${JSON.stringify(action)}`);
  }

  run(command: string | Command, claims: Expectation[] = []): void {
    const { host, line } = asCommand(this.#lesson, command)!;
    const seconds = /^sleep (\d+)$/.exec(line)?.[1];
    if (seconds) return this.sleep(Number(seconds));
    const engineVerbs = [...line.matchAll(/(?:^|; |&& )systemctl (stop|start|restart) docker/g)].map(
      ([, verb]) => verb,
    );
    if (engineVerbs.some((verb) => verb !== 'stop')) this.sleep(startPause);
    let cmd = this.#withVariables(line);
    const [, before, service] = /^@(before:)?(.+)$/.exec(host) ?? [];
    // The scheduler chooses this host, so it differs between the recording and the replay.
    if (service) cmd = `ssh ${this.#locate(before ? 'before' : 'node', service)} ${quoted(cmd)}`;
    const runsOn = service ? this.#observer : host;
    if (cmd.endsWith(' &')) {
      cmd = `(${cmd.slice(0, -2)}) > ${backgroundLog} 2>&1 &`;
      this.#background = runsOn;
    }
    this.#add({ kind: 'cmd', host: runsOn, cmd }, claims);
    for (const verb of engineVerbs) this.#noteEngine(host, verb !== 'stop');
  }

  /** Runs a command on a manager. */
  observe(cmd: string): void {
    this.#add({ kind: 'cmd', host: this.#observer, cmd });
  }

  /** Shows the distinct lines that the step's background command has printed, if it had one. */
  showBackground(): void {
    if (this.#background) this.#add({ kind: 'cmd', host: this.#background, cmd: `sort -u ${backgroundLog}` });
    this.#background = undefined;
  }

  wait({ command, lasting }: RealCondition, limit = waitLimit): void {
    this.#add({ kind: 'until', host: this.#observer, cmd: command, limit });
    if (!lasting) return;
    this.sleep(lasting);
    this.wait({ command }, 1);
  }

  sleep(seconds: number): void {
    this.#add({ kind: 'sleep', host: this.#observer, seconds });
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
    if (place === 'node') this.wait({ command: inPlace(service) });
    return this.#capture(place.toUpperCase(), places[place]!(service));
  }

  /** Stores a command's output in a variable, and returns the text that refers to it. */
  #capture(name: string, cmd: string): string {
    this.#add({ kind: 'capture', host: this.#observer, var: name, cmd });
    return `$${name}`;
  }

  /** Lessons switch hosts to the state that they need, whichever state these are in; the recorder cannot. */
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

  #machine(action: string, target: string): void {
    this.#add({ kind: 'machine', host: this.#observer, action, target });
  }

  #add(operation: Operation, claims: Expectation[] = []): void {
    this.entries.push({ ...operation, ...(this.step ? { step: this.step } : {}), claims });
  }

  #unsupported(what: string): Error {
    const place = this.step ? `step ${this.step}` : 'set-up';
    return new Error(
      `${this.#lesson.id}, ${place}: cannot record ${what}. Translate it in tests/conformance/course, or leave it out in plan.ts there.`,
    );
  }
}
