import { Errno, type Host, type Process, type Terminal, type TerminalMaster } from '../../emulator/host/index.ts';
import { withCause, type Link } from '../../emulator/net/index.ts';
import { commandKey } from '../journeys/command-key.ts';
import { load, run, type Co, type Signal } from '../../emulator/sim/index.ts';
import { addedHost } from './added-hosts.ts';
import type { Cluster, Machine } from '../cluster.ts';
import type { Commands } from '../run/exec.ts';
import type { DrillRun } from '../drill/drill-run.ts';
import type { Drill, FromLab, Input } from '../port.ts';
import type { Traffic } from '../traffic/traffic.ts';
import type { Visitors } from '../traffic/visitors.ts';
import { Cached } from '../view/cached.ts';
import type { TerminalView } from '../view/view.ts';

/** What inputs change of a lab. */
interface Changed {
  readonly cluster: Cluster;
  readonly terminals: Terminals;
  readonly commands: Commands;
  readonly lineCount: number;
  readonly output: Signal<FromLab>;
  traffic: Traffic | undefined;
  visitors: Visitors | undefined;
  drill: DrillRun | undefined;
  /** Sends what has changed in the view since the last time. */
  publish: () => void;
}

type Effects = { [K in Input['type']]: (lab: Changed, input: Extract<Input, { type: K }>) => void };

/**
 * The effect of each input. An input for an unknown host or terminal has none, because a script may come from anywhere.
 */
const effects: Effects = {
  'terminal.open': (lab, { terminal, host, cols, rows }) =>
    on(lab, host, (machine) => lab.terminals.open(terminal, machine.host, cols, rows)),
  'terminal.input': (lab, { terminal, data }) => lab.terminals.input(terminal, data),
  'terminal.resize': (lab, { terminal, cols, rows }) => lab.terminals.resize(terminal, cols, rows),
  'terminal.close': (lab, { terminal }) => lab.terminals.close(terminal),
  exec: (lab, { id, host, command, terminal }) =>
    on(lab, host, (machine) => {
      const cause = { command: { key: commandKey({ id: lab.lineCount }), isRunning: true } };
      const done = (stdout: string, stderr: string, exit: number): void => {
        cause.command.isRunning = false;
        // The caller that waits for the command reads the view next, which must contain the command's effects.
        lab.publish();
        lab.output.emit({ type: 'exec.done', id, stdout, stderr, exit });
      };
      if (machine.host.powered)
        withCause(lab.cluster.clock, cause, () =>
          lab.commands.start(id, machine.host, command, { terminal, onExit: done }),
        );
      else done('', `${host} is off\n`, 255);
    }),
  'exec.signal': (lab, { id, signal }) => lab.commands.running(id)?.signal(signal),
  'file.write': (lab, { host, path, content }) =>
    on(lab, host, ({ host: machine }) => {
      if (machine.diskFull) return;
      try {
        machine.root.files.writeFile(path, content, { parents: true });
      } catch (error) {
        // The path is invalid: ignore the input, because a script may come from anywhere.
        if (!(error instanceof Errno)) throw error;
      }
    }),
  'host.add': ({ cluster }, input) => {
    const spec = addedHost(
      [...cluster.machines.values()].map((machine) => machine.spec),
      input,
    );
    if (spec) cluster.addHost(spec);
  },
  'image.define': ({ cluster }, { image, behavior }) => cluster.registry.define(image, behavior),
  power: (lab, { host, on: up }) =>
    on(lab, host, ({ host: machine }) => {
      if (machine.powered === up) return;
      if (up) machine.powerOn();
      else machine.powerOff();
    }),
  engine: (lab, { host, running }) =>
    on(lab, host, ({ host: machine }) => {
      // The socket would start the engine again at the next request. Stopping it stops both.
      const service = machine.services.get(running ? 'docker' : 'docker.socket');
      if (!service || !machine.powered) return;
      run(lab.cluster.clock, machine.detached(running ? service.start() : service.stop()), () => undefined);
    }),
  link: (lab, { between, cut, oneWay }) => impair(lab, between, oneWay, { cut }),
  'link.quality': (lab, { between, latency, loss, mtu, oneWay }) =>
    impair(lab, between, oneWay, { latency, loss, ...(mtu === undefined ? {} : { mtu }) }),
  disk: (lab, { host, full }) =>
    on(lab, host, ({ host: machine }) => {
      machine.diskFull = full;
    }),
  nic: (lab, { host, driver }) =>
    on(lab, host, ({ host: { plug, journal } }) => {
      if (driver === 'vmxnet3') journal.kernel('vmxnet3 0000:0b:00.0 eth0: NIC Link is Up 10000 Mbps');
      plug.card.driver = driver;
      plug.card.disabled.clear();
      plug.announceChange();
    }),
  clock: (lab, { host, skew }) =>
    on(lab, host, ({ host: machine }) => {
      machine.clockSkew = skew;
    }),
  skip: ({ cluster }, { span }) => cluster.clock.skip(span),
  registry: ({ cluster }, { reachable, slowness }) => {
    Object.assign(cluster.registry, { reachable, slowness });
  },
  request: (lab, request) => run(lab.cluster.clock, ask(lab, request), () => undefined),
  traffic: (lab, site) => run(lab.cluster.clock, startTraffic(lab, site), () => undefined),
  visitors: (lab, input) => run(lab.cluster.clock, sendVisitors(lab, input), () => undefined),
  'drill.request': () => undefined,
  drill: (lab, { drill }) => run(lab.cluster.clock, startDrill(lab, drill), () => undefined),
  mark: () => undefined,
};

type Request = Extract<Input, { type: 'request' }>;

const browser = () => import('../traffic/browse.ts');

function* ask(lab: Changed, request: Request): Co<void> {
  const { browse } = yield* load(browser);
  browse(lab.cluster, lab.output, request);
}

const traffic = () => import('../traffic/traffic.ts');

function* startTraffic(lab: Changed, site: Extract<Input, { type: 'traffic' }>): Co<void> {
  const { Traffic } = yield* load(traffic);
  lab.traffic ??= new Traffic(lab.cluster, site);
}

const visitors = () => import('../traffic/visitors.ts');

function* sendVisitors(lab: Changed, input: Extract<Input, { type: 'visitors' }>): Co<void> {
  const { Visitors } = yield* load(visitors);
  (lab.visitors ??= new Visitors(lab.cluster)).send(input);
}

const drills = () => import('../drill/drill-run.ts');

function* startDrill(lab: Changed, drill: Drill): Co<void> {
  yield* sendVisitors(lab, { type: 'visitors' });
  const { DrillRun } = yield* load(drills);
  lab.drill = new DrillRun(lab.cluster, lab.visitors!, drill, (input) => applyInput(lab, input));
}

/** Applies an input at the present instant. */
export function applyInput<K extends Input['type']>(lab: Changed, input: Extract<Input, { type: K }>): void {
  effects[input.type](lab, input);
  lab.visitors?.noteInput();
}

function on(lab: Changed, host: string, effect: (machine: Machine) => void): void {
  const machine = lab.cluster.machines.get(host);
  if (machine) effect(machine);
}

function impair({ cluster }: Changed, [a, b]: readonly [string, string], oneWay = false, change: Partial<Link>): void {
  const { fabric, machines } = cluster;
  if (a === b || !machines.has(a) || !machines.has(b)) return;
  fabric.impair([fabric.lane(a, b), ...(oneWay ? [] : [fabric.lane(b, a)])], change);
}

/** A login shell on a terminal of a host. */
interface Session {
  readonly host: Host;
  readonly master: TerminalMaster;
  shell: Process | undefined;
}

type NamedView = readonly [name: string, view: TerminalView];

const areAlike = ([name, a]: NamedView, [otherName, b]: NamedView): boolean =>
  name === otherName &&
  a.host === b.host &&
  a.running === b.running &&
  a.idle === b.idle &&
  a.ignoresInput === b.ignoresInput;

/** The open terminals of a lab. */
export class Terminals {
  #sessions = new Map<string, Session>();
  readonly #view = new Cached((views: readonly NamedView[]) => Object.fromEntries(views), areAlike);
  #lastTypedIn: string | undefined;
  readonly #output: (terminal: string, data: string) => void;

  /** @param output called with the output of each terminal */
  constructor(output: (terminal: string, data: string) => void) {
    this.#output = output;
  }

  /** Opens a terminal with a login shell, or resizes it if it is already open. */
  open(name: string, host: Host, cols: number, rows: number): void {
    const known = this.#sessions.get(name);
    if (known) {
      known.master.resize(cols, rows);
      return;
    }
    const master = host.openTerminal(cols, rows);
    master.onOutput((data) => this.#output(name, data));
    const session: Session = { host, master, shell: undefined };
    this.#sessions.set(name, session);
    if (host.powered) this.#login(session);
  }

  input(name: string, data: string): void {
    const session = this.#sessions.get(name);
    if (!session?.host.powered) return;
    if (/[\r\n]/.test(data)) this.#lastTypedIn = name;
    session.master.input(data);
  }

  /**
   * The name of the terminal that a shell's command came from. A shell behind `ssh` or `docker exec` has a
   * pseudo-terminal of its own, so its command is taken to be the one that was entered last.
   */
  sourceOf(terminal: Terminal): string | undefined {
    return [...this.#sessions].find(([, { master }]) => master.terminal === terminal)?.[0] ?? this.#lastTypedIn;
  }

  resize(name: string, cols: number, rows: number): void {
    this.#sessions.get(name)?.master.resize(cols, rows);
  }

  close(name: string): void {
    const session = this.#sessions.get(name);
    if (!session) return;
    this.#sessions.delete(name);
    session.shell = undefined; // keeps #login from starting a new shell
    session.master.hangUp();
  }

  /** Reports a power loss on a host's terminals, or starts new shells on them after it. */
  power(host: Host, on: boolean): void {
    for (const [name, session] of this.#sessions) {
      if (session.host !== host) continue;
      session.shell = undefined;
      if (on) this.#login(session);
      else this.#output(name, `\r\nConnection to ${host.name} closed by remote host.\r\n`);
    }
  }

  /** It's the same object until a terminal changes. */
  view(): Record<string, TerminalView> {
    const views: NamedView[] = [];
    for (const [name, { host, master, shell }] of this.#sessions) {
      const front = [...host.root.processes.values()].find(({ pgid }) => pgid === master.terminal.foreground);
      const idle = shell !== undefined && front === shell;
      const ignoresInput = front !== undefined && !idle && !master.hasReader;
      const running = (front ?? shell)?.argv.join(' ') ?? '';
      views.push([name, { host: host.name, running, idle, ignoresInput }]);
    }
    return this.#view.of(views);
  }

  /** Starts a shell, and another one when it ends, as getty does on a console. */
  #login(session: Session): void {
    const { slave } = session.master;
    const logOut = session.host.journal.logIn('root', session.host.address.replace(/\d+$/, '1'));
    const shell: Process = session.host.root.start({
      argv: ['-bash'],
      ...this.#program(session.host),
      files: new Map([
        [0, slave],
        [1, slave],
        [2, slave],
      ]),
      onExit: () => {
        logOut();
        if (session.shell === shell && session.host.powered) this.#login(session);
      },
    });
    session.shell = shell;
  }

  #program(host: Host): { program: NonNullable<ReturnType<Host['root']['files']['program']>> } {
    const program = host.root.files.program('/bin/bash');
    if (!program) throw new Error(`${host.name} has no /bin/bash`);
    return { program };
  }
}
