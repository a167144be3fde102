import type { Place } from '../choose-host.ts';
import { hostOf } from '../../lab/script/tabs.ts';
import type { FromLab, View } from '../../lab/index.ts';
import { runsDocker } from '../../shell/invocations.ts';
import { screenText } from './screen-text.ts';

type Started = Extract<FromLab, { type: 'command' }>;

/** A shell turns bracketed paste on before each prompt, and off when it has read the line. That shows through `ssh` too. */
const [readingBegins, readingEnds] = ['\x1b[?2004h', '\x1b[?2004l'];
const markers = /(\x1b\[\?2004[hl])/;
/** The characters that are kept of a command's output. */
const maxOutput = 200_000;

/** What the shell in a terminal is doing, as far as its output and the lab's reports tell. */
export class Shell {
  /** The number of prompts so far, including those for a continuation line. */
  prompts = 0;
  /** The number of commands so far. */
  commands = 0;
  /** The exit status of the latest command; undefined while it runs, and if it has started another shell. */
  exit: number | undefined;
  /** The text of the latest command. */
  command = '';
  /** Whether it has started a background job, whose output looks as if it had been typed. */
  hasJobs = false;
  readonly #tab: string;
  /** The commands that haven't ended. All but the last have started a shell of their own. */
  #open: Started[] = [];
  #latest: number | undefined;
  #isReading = false;
  #line = '';
  #output = '';

  constructor(tab: string) {
    this.#tab = tab;
  }

  get isAtPrompt(): boolean {
    return this.#isReading && this.#line !== '';
  }

  /** Whether the shell waits for the rest of a command. */
  get isContinuing(): boolean {
    return this.isAtPrompt && this.#line.startsWith('> ');
  }

  /** Whether the shell waits for a command, and nothing has been typed yet. */
  get isFree(): boolean {
    return this.isAtPrompt && /^[^#$]*[#$] ?$/.test(screenText(this.#line));
  }

  /** What the latest command has printed. */
  get output(): string {
    return screenText(this.#output)
      .replace(/[ \t]+$/gm, '')
      .trimEnd();
  }

  /** The working directory, which the prompt shows. */
  get directory(): string {
    const [, path = '~'] = /:([~/].*?)[#$] /.exec(screenText(this.#line)) ?? [];
    return path.replace(/^~/, '/root');
  }

  placeIn({ hosts, terminals }: View): Place {
    const tab = this.#tab;
    const isOwnShell = Object.values(terminals).some(({ host, idle }) => host === tab && idle);
    const last = isOwnShell ? undefined : this.#open.at(-1);
    if (!last) return { tab, host: tab, isInContainer: false, enteredBy: undefined };
    const isInContainer = last.container !== undefined;
    if (!this.isAtPrompt) return { tab, host: last.host, isInContainer, enteredBy: this.#open.at(-2)?.id };
    const [, name] = /@([\w-]+):/.exec(screenText(this.#line)) ?? [];
    const named = Object.keys(hosts).find((host) => host.split('.')[0] === name);
    const hasEnteredContainer = isInContainer || runsDocker(last.text);
    return { tab, host: named ?? last.host, isInContainer: hasEnteredContainer, enteredBy: last.id };
  }

  print(data: string): void {
    for (const piece of data.split(markers)) {
      if (piece === readingBegins) [this.#isReading, this.#line] = [true, ''];
      else if (piece === readingEnds) [this.#isReading, this.#output] = [false, ''];
      else if (!this.#isReading) this.#output = (this.#output + piece).slice(-maxOutput);
      else {
        if (this.#line === '' && piece !== '') this.prompts++;
        if (this.#line.length < maxOutput) this.#line += piece;
      }
    }
  }

  start(command: Started): void {
    this.commands++;
    this.command = command.text;
    this.hasJobs ||= /(?<![&>|])&(?:\s|$)/.test(command.text);
    this.exit = undefined;
    this.#latest = command.id;
    // The lab reports no end for a command that ends its shell.
    if (!/^\s*(?:exit|logout)\b/.test(command.text)) this.#open.push(command);
  }

  finish(id: number, exit: number): void {
    if (id === this.#latest) this.exit = exit;
    if (this.#open.some((command) => command.id === id)) this.#open = this.#open.filter((command) => command.id < id);
  }
}

/** The shells of a lab's terminals, by the host whose tab has each. */
export class Shells {
  readonly #shells = new Map<string, Shell>();

  of(tab: string): Shell {
    return this.#shells.get(tab) ?? this.#shells.set(tab, new Shell(tab)).get(tab)!;
  }

  /** The place of each host's terminal. Those that were entered last come first. */
  places(view: View): Place[] {
    const places = Object.keys(view.hosts).map((tab) => this.of(tab).placeIn(view));
    return places.sort((a, b) => (b.enteredBy ?? -1) - (a.enteredBy ?? -1));
  }

  receive(message: FromLab): void {
    if (message.type === 'terminal.output') this.of(hostOf(message.terminal)).print(message.data);
    else if (message.type === 'command') this.of(hostOf(message.terminal)).start(message);
    else if (message.type === 'command.done')
      for (const shell of this.#shells.values()) shell.finish(message.id, message.exit);
  }
}
