import { Errno, type FileSystem, type HubLoader, type ImageDefinition } from '../emulator/host/index.ts';
import { lazy, mix, run, Signal, type Hold, type Micros } from '../emulator/sim/index.ts';
import { PrintedText } from './run/printed-text.ts';
import { reportCommands } from './run/command-reports.ts';
import { Commands } from './run/exec.ts';
import { applyInput, Terminals } from './script/inputs.ts';
import { Observer } from './view/observe.ts';
import type { FromLab, Input, LabHeader, Script, ScriptLine } from './port.ts';
import { formSwarm } from './script/form-swarm.ts';
import { createCluster, type Cluster, type Recorder } from './cluster.ts';
import type { DrillRun } from './drill/drill-run.ts';
import type { Traffic } from './traffic/traffic.ts';
import { isInput, isLine } from './script/valid-input.ts';
import type { View } from './view/view.ts';
import type { Visitors } from './traffic/visitors.ts';
import { applyOlderRules } from './script/older-rules.ts';
import type { LabEvent } from './trace-events.ts';

export interface LabOptions {
  /** The catalogue of images; by default the emulator's own. */
  images: readonly ImageDefinition[];
  /** The images that every host has from the start; all by default. */
  cached?: 'all' | readonly string[];
  /** Further images, which can be pulled. */
  hub?: HubLoader | undefined;
  /**
   * Which changes of the view are sent as patches: all (the default), none, or those of containers. Computing them all
   * takes half of a lab's time. A lab that doesn't also adds no digests to its script.
   */
  publishes?: boolean | 'containers';
  /** Records the emulator's decisions: see src/lab/why. */
  recorder?: Recorder | undefined;
  /** The most tasks of a swarm. By default it's `pageTasks`, so that every replay of a page's script gives the same result. */
  maxTasks?: number;
}

/** The most tasks that a page can draw while it stays usable. */
const pageTasks = 1000;

/** The code that only imported swarms and those with latency need at their start. */
export const initialState = () => import('./script/initial-state.ts');
const applyInitialState = lazy(initialState, 'applyInitialState');
/** The number of lines between two digests of the view in the script. */
const digestEvery = 50;

/** All that it takes to replay a lab in copies, up to its present moment. */
export type Replayable = Pick<Lab, 'now' | 'script' | 'blankCopy'>;

/** The result of an advance: complete, stopped by the caller, or held by a lazy import (see `holds`). */
export type Advance = 'reached' | 'stopped' | 'held';

/**
 * One lab: an emulated cluster, its script and its view. It is synchronous: time passes only in `advance`. The same
 * header and script produce the same outputs in the same order, however time is divided into advances.
 */
export class Lab {
  readonly header: LabHeader;
  readonly cluster: Cluster;
  readonly terminals: Terminals;
  readonly commands = new Commands();
  readonly output = new Signal<FromLab>();
  readonly printed: PrintedText;
  /** The simulated users, once an input has started them. */
  traffic: Traffic | undefined;
  visitors: Visitors | undefined;
  drill: DrillRun | undefined;
  readonly #options: LabOptions;
  readonly #observer: Observer;
  /** Inputs that wait for the current event or a hold to end, with the digest of a recorded one. */
  #inbox: { input: Input; digest?: string }[] = [];
  /** Lines of a replayed script whose times have not come yet. */
  #replayed: ScriptLine[] = [];
  #lines: ScriptLine[] = [];
  #seq = 0;
  #publishes: boolean | 'containers';

  constructor(header: LabHeader, options: LabOptions) {
    this.header = header;
    this.#options = options;
    this.#publishes = options.publishes ?? true;
    const { images, cached = 'all', hub, recorder, maxTasks = pageTasks } = options;
    this.cluster = createCluster(header, images, cached, hub, recorder, maxTasks);
    applyOlderRules(this.cluster, header);
    this.terminals = new Terminals((terminal, data) => {
      this.output.emit({ type: 'terminal.output', terminal, data });
    });
    this.cluster.powerChanged.subscribe((host) => this.terminals.power(host, host.powered));
    reportCommands(this.cluster, this.terminals, this.output);
    this.printed = new PrintedText(this.cluster, this.output, header);
    this.#observer = new Observer(this.cluster, header, {
      terminals: () => this.terminals.view(),
      traffic: () => this.traffic?.view,
      visitors: () => this.visitors?.view,
      drill: () => this.drill?.view,
    });
    this.#boot();
  }

  /** The present instant, microseconds since the Unix epoch. */
  get now(): Micros {
    return this.cluster.clock.now;
  }

  /** Imports that time waits for: await each, then call `release`. */
  get holds(): readonly Hold[] {
    return this.cluster.clock.holds;
  }

  release(settled: readonly Hold[]): void {
    this.cluster.clock.release(settled);
  }

  /** The published state of the lab. */
  view(): View {
    return this.#observer.observe();
  }

  /**
   * A hash of the view, 32 hexadecimal digits: equal for labs in the same state. It ignores fields that were added to
   * the view after the first scripts with digests were saved.
   */
  digest(): string {
    const known = (key: string, value: unknown) =>
      /^(otherSwarms|hostPorts|abandonedRequests|createdWith|advertisedAddress|ignoresInput|sentBy|storefront|fingerprint|firingAlerts)$/.test(
        key,
      )
        ? undefined
        : value;
    return [...mix('view', JSON.stringify(this.view(), known))]
      .map((word) => word.toString(16).padStart(8, '0'))
      .join('');
  }

  /** The text of a file on a host; undefined if there is none. */
  file(host: string, path: string): string | undefined {
    return this.#look(host, (files) => files.readFile(path));
  }

  /**
   * The names in a directory of a host, with a slash after those of directories; undefined if there is no such
   * directory.
   */
  folder(host: string, path: string): string[] | undefined {
    return this.#look(host, (files) =>
      files.list(path).map((name) => {
        const inside = `${path}/${name}`;
        return files.exists(inside) && files.stat(inside).kind === 'directory' ? `${name}/` : name;
      }),
    );
  }

  #look<T>(host: string, look: (files: FileSystem) => T): T | undefined {
    const machine = this.cluster.machines.get(host)?.host;
    try {
      return machine && look(machine.root.files);
    } catch (error) {
      if (error instanceof Errno) return undefined;
      throw error;
    }
  }

  /** A new lab with the same header and images, to which nothing has been done yet. It sends no patches. */
  blankCopy(recorder?: Recorder): Lab {
    return new Lab(this.header, { ...this.#options, publishes: false, recorder });
  }

  get lineCount(): number {
    return this.#lines.length;
  }

  script(): Script {
    return { header: this.header, lines: [...this.#lines] };
  }

  /** Applies an input after all events that are due now, or when a hold ends. Invalid ones are ignored. */
  input(input: Input): void {
    if (!isInput(input)) return;
    this.#inbox.push({ input });
    this.#takeInputs();
  }

  /** Adds lines of a script, which are applied at their recorded times. Invalid ones are ignored. */
  replay(lines: readonly ScriptLine[]): void {
    for (const line of lines) if (isLine(line)) this.#replayed.push(line);
  }

  get hasLinesToReplay(): boolean {
    return this.#replayed.length > 0;
  }

  /** Whether no input waits for the end of a hold. */
  get isAtRest(): boolean {
    return this.#inbox.length === 0 && this.holds.length === 0;
  }

  /** Forgets the lines of a replayed script whose times have not come yet. */
  forget(): void {
    this.#replayed = [];
  }

  /** Lets time pass up to `until`. `stop` is called after each event, and ends the advance early by returning true. */
  advance(until: Micros, stop?: () => boolean): Advance {
    for (;;) {
      if (!this.#takeInputs()) return 'held';
      const line = this.#replayed[0];
      const target = line ? Math.min(until, line.at) : until;
      const came = this.#run(target, stop);
      if (came !== 'reached') return came;
      if (!line || line.at > until) return 'reached';
      this.#replayed.shift();
      this.#inbox.push(line);
    }
  }

  /** Runs one event, for the step button. Returns false if none is scheduled or a hold is open. */
  step(): boolean {
    const next = this.cluster.clock.next();
    const line = this.#replayed[0];
    if (line && (next === undefined || line.at < next)) return this.advance(line.at) === 'reached';
    if (next === undefined || !this.#takeInputs()) return false;
    return this.#run(next, () => true) === 'stopped';
  }

  /** Runs events up to `until`. Publishes changes of the view each time before the clock moves on. */
  #run(until: Micros, stop?: () => boolean): Advance {
    const { clock } = this.cluster;
    for (;;) {
      const next = clock.next();
      if (next === undefined || next > clock.now) this.publish();
      if (!clock.step(until)) break;
      if (stop?.()) return 'stopped';
    }
    return clock.advance(until);
  }

  /** Sends the changes of the view since the last call. */
  publish(): void {
    if (!this.#publishes) return;
    const patches = this.#publishes === 'containers' ? this.#observer.containerChanges() : this.#observer.changes();
    if (patches.length > 0) this.output.emit({ type: 'patch', patches });
  }

  /** Sends all changes of the view from now on, in a lab that was created with `publishes: false`. */
  publishAllChanges(): void {
    this.#publishes = true;
    this.publish();
  }

  #takeInputs(): boolean {
    while (this.#inbox.length > 0) {
      if (this.#run(this.now) === 'held') return false;
      const { input, digest: recorded } = this.#inbox.shift() as { input: Input; digest?: string };
      const line: ScriptLine = { at: this.now, seq: this.#seq++, input };
      if (line.seq % digestEvery === digestEvery - 1 && this.#publishes === true) {
        line.digest = this.digest();
        if (recorded && recorded !== line.digest) this.output.emit({ type: 'diverged', seq: line.seq });
      }
      this.#lines.push(line);
      this.cluster.clock.trace?.begin<LabEvent>({ kind: 'input', about: 'script', line });
      applyInput(this, input);
      this.output.emit({ type: 'script.line', line });
    }
    return this.holds.length === 0;
  }

  /** Forms the swarm and runs up to the lab's start: the hosts were switched on a minute earlier. */
  #boot(): void {
    const { clock, machines } = this.cluster;
    const members = (this.header.topology.swarm ?? []).map((name) => {
      const machine = machines.get(name);
      if (!machine) throw new Error(`the swarm names an unknown host: ${name}`);
      return machine;
    });
    let failure: Error | undefined;
    run(clock, formSwarm(clock, members, 0, this.header.topology.managers), ({ ok, ...outcome }) => {
      if (!ok && 'error' in outcome) failure = outcome.error as Error;
    });
    // Publish no view before the lab's start time.
    while (clock.step(this.header.start));
    clock.advance(this.header.start);
    this.publish();
    if (failure) throw failure;
    const { topology, twin } = this.header;
    if (twin || topology.latency)
      run(clock, applyInitialState(this.cluster, this.header), (outcome) => {
        if (!outcome.ok) throw outcome.error;
      });
  }
}
