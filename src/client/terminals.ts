import { effect, signal } from '@preact/signals-core';
import { hostOf, keysFor, terminalOf } from '../lab/script/tabs.ts';
import type { LabController } from './controller.ts';
import type { LabRun, TerminalSize } from './run.ts';

/** Displays the output of a terminal. */
export interface TerminalScreen {
  readonly write: (data: string) => void;
  readonly clear: () => void;
  /** While a screen is held, it takes output but draws nothing. It draws once when it's released. */
  readonly hold: (isHeld: boolean) => void;
  /** The size that suits the screen's place on the page. */
  readonly size: () => TerminalSize;
  /** Gives the screen the width that replayed output was wrapped for, or its own again. */
  readonly setColumns: (cols: number | undefined) => void;
  /** Scrolls to the newest output. */
  readonly follow: () => void;
}

/** The most characters that a terminal takes at once. They would be replayed for every reload, Undo and test. */
export const longestPaste = 100_000;

/** The terminals of a lab, one per host, and the screens that display them. A screen may be attached at any time. */
export class Terminals<Screen extends TerminalScreen = TerminalScreen> {
  /** Lets a page change what the learner types before it's sent. */
  editKeys = (_host: string, keys: string): string => keys;
  /** Whether the latest keys were refused for being more than `longestPaste`. */
  readonly isPasteRefused = signal(false);
  readonly #lab: LabController;
  readonly #screens = new Map<string, Screen>();
  readonly #attachListeners = new Set<() => void>();
  readonly #active;
  readonly #opened;
  #hasLearnerChosen = false;

  constructor(lab: LabController) {
    this.#lab = lab;
    const first = lab.header.topology.hosts[0]?.name ?? '';
    this.#active = signal(first);
    this.#opened = signal<readonly string[]>([first]);
    lab.eachRun((run) => this.#follow(run));
    effect(() => {
      const { isReplaying } = lab;
      for (const screen of this.#screens.values()) screen.hold(isReplaying);
    });
  }

  /** The host whose terminal is in front. */
  get active(): string {
    return this.#active.value;
  }

  /** The hosts that need a screen. */
  get opened(): readonly string[] {
    return this.#opened.value;
  }

  /** Brings a host's terminal to the front. */
  show(host: string): void {
    this.#hasLearnerChosen = true;
    this.#activate(host);
  }

  /** Brings a host's terminal to the front, unless the learner has chosen one. A saved lab still opens on its own. */
  suggest(host: string): void {
    if (!this.#hasLearnerChosen && this.queuedKeys(this.active) === '') this.#activate(host);
  }

  /** Lets `suggest` take effect again. */
  forgetChoice(): void {
    this.#hasLearnerChosen = false;
  }

  /** Sends keys to a host's terminal. Returns false if they're too many, or if the lab refuses them. */
  type(host: string, data: string): boolean {
    // A paste's brackets don't count.
    this.isPasteRefused.value = data.replaceAll(/\x1b\[20[01]~/g, '').length > longestPaste;
    if (this.isPasteRefused.peek()) return false;
    this.#screens.get(host)?.follow();
    return this.#lab.send({ type: 'terminal.input', terminal: terminalOf(host), data: this.editKeys(host, data) });
  }

  /** Shows a host's terminal, types a command and presses Enter. */
  runCommand(host: string, command: string): void {
    this.show(host);
    this.enter(host, command);
  }

  /** Types a command and presses Enter, even if the terminal is busy. `CommandQueue` waits for it instead. */
  enter(host: string, command: string): void {
    // The shell wraps the line for its terminal's width, which a screen that appears later must have too.
    if (!this.#screens.has(host)) this.fit(host, [...this.#screens.values()][0]);
    this.type(host, `${command.trim().split('\n').map(keysFor).join('\r')}\r`);
  }

  /** The keys that were typed on a host, and still wait for the lab. */
  queuedKeys(host: string): string {
    return this.#lab.queue.keysFor(terminalOf(host));
  }

  screenOf(host: string): Screen | undefined {
    return this.#screens.get(host);
  }

  /** Connects a screen, which first gets all output so far. Returns a function that disconnects it. */
  attach(host: string, screen: Screen): () => void {
    this.#screens.set(host, screen);
    screen.hold(this.#lab.isReplaying);
    for (const { cols, text } of this.#lab.run?.scrollbackOf(terminalOf(host)) ?? []) {
      screen.setColumns(cols);
      screen.write(text);
    }
    this.fit(host);
    for (const listener of this.#attachListeners) listener();
    return () => this.#screens.get(host) === screen && this.#screens.delete(host);
  }

  /** Calls the listener whenever a screen has been attached. Returns a function that stops it. */
  onAttach(listener: () => void): () => void {
    this.#attachListeners.add(listener);
    return () => void this.#attachListeners.delete(listener);
  }

  /** Opens a host's terminal in the lab, or gives it the size of its screen. Only a live lab is changed. */
  fit(host: string, screen = this.#screens.get(host)): void {
    const { run } = this.#lab;
    if (!run || !screen || !this.#setsSizes || !this.#exists(host)) return;
    screen.setColumns(undefined);
    const size = screen.size();
    const terminal = terminalOf(host);
    const [cols, rows] = [Math.min(size.cols, 1000), Math.min(size.rows, 1000)];
    const known = run.sizeOf(terminal);
    if (!known) run.send({ type: 'terminal.open', terminal, host, cols, rows });
    else if (known.cols !== cols || known.rows !== rows) run.send({ type: 'terminal.resize', terminal, cols, rows });
  }

  /** Whether the lab's terminals take their sizes from the screens. Otherwise, the script has the sizes. */
  get #setsSizes(): boolean {
    return this.#lab.phase.is === 'live' && !this.#lab.isReadOnly;
  }

  #follow(run: LabRun): void {
    for (const screen of this.#screens.values()) screen.clear();
    // Going back can remove a host that was added later.
    if (!this.#exists(this.#active.peek())) this.#activate(this.#lab.hosts[0]?.name ?? '');
    this.#showRecorded(run);
    run.on('output', (terminal, data) => {
      const screen = this.#screens.get(hostOf(terminal));
      screen?.setColumns(this.#setsSizes ? undefined : run.sizeOf(terminal)?.cols);
      screen?.write(data);
    });
    run.on('line', ({ input }) => {
      if (input.type === 'host.add') this.fit(input.host);
      // While the past is played back, the learner sees the terminal that is being typed in.
      if (input.type === 'terminal.input' && this.#lab.phase.is === 'past') this.#activate(hostOf(input.terminal));
    });
    run.on('ready', () => {
      for (const host of this.#screens.keys()) this.fit(host);
    });
    const stop = run.on('ready', () => {
      stop();
      if (run.origin === 'new') this.#showPoweredHost(run);
    });
  }

  /** Opens the terminals that a replay uses. A lab that is reopened also shows the one that was in front. */
  #showRecorded({ recording, origin }: LabRun): void {
    const inputs = recording?.lines.map(({ input }) => input) ?? [];
    for (const input of inputs) if (input.type === 'terminal.open') this.#open(hostOf(input.terminal));
    if (origin === 'rewind' || (origin === 'restore' && this.#hasLearnerChosen)) return;
    const lastTyped = inputs.findLast((input) => input.type === 'terminal.input');
    const host = recording?.picture?.host ?? (lastTyped && hostOf(lastTyped.terminal));
    if (host !== undefined) this.#activate(host);
  }

  /** A step may begin with the first host switched off. */
  #showPoweredHost({ view }: LabRun): void {
    const powered = Object.values(view?.hosts ?? {}).find((host) => host.powered);
    if (powered && view?.hosts[this.#active.peek()]?.powered === false) this.#activate(powered.name);
  }

  #activate(host: string): void {
    if (this.#open(host)) this.#active.value = host;
  }

  #exists(host: string): boolean {
    return this.#lab.hosts.some(({ name }) => name === host);
  }

  /** Returns false if the lab has no such host: a script may come from anywhere. */
  #open(host: string): boolean {
    if (!this.#exists(host)) return false;
    const opened = this.#opened.peek();
    if (!opened.includes(host)) this.#opened.value = [...opened, host];
    return true;
  }
}
