import { keysFor, terminalOf } from '../../lab/script/tabs.ts';
import type { Target } from '../choose-host.ts';
import type { Shell } from './shells.ts';
import type { RunnerLab } from './waiting.ts';

/** Wide enough for Docker's progress lines. A terminal that has a screen gets the size of that. */
const size = { cols: 200, rows: 50 };

/** Types into the terminal of one host's tab, as a careful person would: a line at a time, and only at a prompt. */
export class Typist {
  readonly tab: string;
  readonly shell: Shell;
  readonly #lab: RunnerLab;
  /** The number of prompts that the shell had shown when it was last given a line. */
  #answered = -1;

  constructor(lab: RunnerLab, tab: string, shell: Shell) {
    this.tab = tab;
    this.shell = shell;
    this.#lab = lab;
  }

  /** Whether the shell has shown a prompt since the last line. */
  get hasAnswered(): boolean {
    return this.shell.isAtPrompt && this.shell.prompts > this.#answered;
  }

  /** Whether a command can be entered now. */
  get isReady(): boolean {
    return this.hasAnswered && (this.shell.hasJobs ? !this.shell.isContinuing : this.shell.isFree);
  }

  isAt({ host, isInContainer }: Target): boolean {
    const place = this.shell.placeIn(this.#lab.view());
    return place.host === host && place.isInContainer === isInContainer;
  }

  /** Opens the terminal, unless it's open. */
  open(): void {
    if (this.shell.prompts === 0 && !(terminalOf(this.tab) in this.#lab.view().terminals)) this.#open();
  }

  enter(line: string): void {
    if (this.shell.hasJobs && this.shell.isAtPrompt) this.replace(line);
    else this.#submit(`${keysFor(line)}\r`);
  }

  /** Types a line without Enter, and leaves the cursor at an offset. */
  propose(line: string, at: number): void {
    this.#submit(keysFor(line) + '\x1b[D'.repeat([...line.slice(at)].length));
  }

  /** Enters a line in place of whatever has been typed. */
  replace(line: string): void {
    this.#submit(`\x05\x15${keysFor(line)}\r`);
  }

  /** Presses Ctrl+C. */
  interrupt(): void {
    this.#submit('\x03');
  }

  /** Presses Ctrl+D. */
  endInput(): void {
    this.#submit('\x04');
  }

  /** Gives up on a shell that doesn't come back, as closing its window would, and opens another. */
  reopen(): void {
    this.#lab.send({ type: 'terminal.close', terminal: terminalOf(this.tab) });
    this.#open();
  }

  #open(): void {
    this.#lab.send({ type: 'terminal.open', terminal: terminalOf(this.tab), host: this.tab, ...size });
  }

  #submit(data: string): void {
    this.#answered = this.shell.prompts;
    this.#lab.send({ type: 'terminal.input', terminal: terminalOf(this.tab), data });
  }
}
