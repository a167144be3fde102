import { sleep, WaitQueue, type Clock, type Co, type Micros } from '../../sim/index.ts';
import { TERMINAL } from '../costs.ts';
import { Discipline } from './discipline.ts';
import { Handle, type Stream } from '../files/open-file.ts';
import type { OpenFile, Terminal, TerminalMaster } from '../files/file-types.ts';
import type { Signal } from '../process/signals.ts';

/** Delivers a terminal's signal to its foreground group, or (a hang-up) to its whole session. */
export type Deliver = (terminal: Terminal, signal: Signal, to: 'foreground' | 'session') => void;

/** A pseudo-terminal. Programs use its slave end; a page, ssh or `docker exec -it` has the master end. */
export class PseudoTerminal implements Terminal, TerminalMaster, Stream {
  readonly kind = 'tty';
  readonly terminal = this;
  readonly slave: OpenFile;
  handles = 0;
  echo = true;
  foreground = 0;
  interrupts = 0;
  size: { cols: number; rows: number };
  #mode: Terminal['mode'] = 'cooked';
  readonly #clock: Clock;
  readonly #deliver: Deliver;
  readonly #discipline: Discipline;
  /** Input to be read: whole lines in cooked mode ('' is the end of input), any text in raw mode. */
  #ready: string[] = [];
  readonly #readers = new WaitQueue();
  #listener: ((data: string) => void) | undefined;
  #unheard = '';
  #lastShown = '';
  /** The time at which the terminal will have shown all written output. */
  #busyUntil: Micros = 0;
  #hungUp = false;

  constructor(clock: Clock, cols: number, rows: number, deliver: Deliver) {
    this.#clock = clock;
    this.#deliver = deliver;
    this.size = { cols, rows };
    this.#discipline = new Discipline({
      echo: (text) => {
        if (this.echo) this.#show(text);
      },
      submit: (line) => this.#offer(line),
      signal: (signal) => {
        this.#ready = [];
        if (signal === 'SIGINT') this.interrupts++;
        deliver(this, signal, 'foreground');
      },
    });
    this.slave = new Handle(this);
  }

  get mode(): Terminal['mode'] {
    return this.#mode;
  }

  set mode(mode) {
    if (mode === this.#mode) return;
    this.#mode = mode;
    const typed = this.#discipline.take();
    if (mode === 'raw' && typed !== '') this.#offer(typed);
  }

  get hasReader(): boolean {
    return !this.#readers.isEmpty;
  }

  input(data: string): void {
    if (this.#hungUp || data === '') return;
    if (this.#mode === 'cooked') this.#discipline.input(data);
    else this.#offer(data);
  }

  resize(cols: number, rows: number): void {
    if (cols === this.size.cols && rows === this.size.rows) return;
    this.size = { cols, rows };
    this.#deliver(this, 'SIGWINCH', 'foreground');
  }

  onOutput(listener: (data: string) => void): void {
    this.#listener = listener;
    const early = this.#unheard;
    this.#unheard = '';
    if (early !== '') listener(early);
  }

  hangUp(): void {
    if (this.#hungUp) return;
    this.#hungUp = true;
    this.#deliver(this, 'SIGHUP', 'session');
    this.#readers.wake();
    this.slave.close();
  }

  /** Restores the initial state after a power loss. */
  reset(): void {
    this.#mode = 'cooked';
    this.echo = true;
    this.#ready = [];
    this.#discipline.take();
    this.#busyUntil = 0;
  }

  *read(max: number): Co<string> {
    while (this.#ready.length === 0) {
      if (this.#hungUp) return '';
      yield* this.#readers.sleep();
    }
    if (this.#mode === 'raw') {
      const all = this.#ready.join('');
      this.#ready = all.length > max ? [all.slice(max)] : [];
      return all.slice(0, max);
    }
    const line = this.#ready.shift() as string;
    if (line.length > max) this.#ready.unshift(line.slice(max));
    return line.slice(0, max);
  }

  *write(data: string): Co<void> {
    for (let from = 0; from < data.length && !this.#hungUp; from += TERMINAL.ahead) {
      const early = this.#busyUntil - this.#clock.now - TERMINAL.ahead * TERMINAL.perCharacter;
      if (early > 0) yield* sleep(this.#clock, early);
      const piece = data.slice(from, from + TERMINAL.ahead);
      const characters = this.#show(piece);
      this.#busyUntil = Math.max(this.#busyUntil, this.#clock.now) + characters * TERMINAL.perCharacter;
    }
  }

  release(): void {
    this.#readers.wake();
  }

  #offer(text: string): void {
    this.#ready.push(text);
    this.#readers.wake();
  }

  /**
   * Adds carriage returns to newlines. The output of a remote terminal, which arrives in raw mode, already has them.
   */
  #show(text: string): number {
    const shown = this.#mode === 'cooked' ? text.replaceAll('\n', '\r\n') : this.#returned(text);
    this.#lastShown = shown.at(-1) ?? this.#lastShown;
    if (this.#listener) this.#listener(shown);
    else this.#unheard += shown;
    return shown.length;
  }

  #returned(text: string): string {
    const before = this.#lastShown === '\r' ? '\r' : '';
    return (before + text).replace(/(?<!\r)\n/g, '\r\n').slice(before.length);
  }
}
