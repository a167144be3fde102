import type { Progress, ServiceChange, TrialName } from '../model/index.ts';
import { terminalText } from '../../../text/escape.ts';
import { changesText, type TextOptions } from '../model/report/text.ts';

interface Stream {
  readonly isTTY?: boolean;
  readonly columns?: number;
  write(text: string): unknown;
}

interface Options extends Pick<TextOptions, 'paths'> {
  /** The stack's name. */
  readonly name: string;
  /** Whether the report is text, the only format that can be printed in parts. */
  readonly isText: boolean;
  /** Whether the run is long enough for a log to get a line for each trial. */
  readonly isLong: boolean;
}

const activities: Readonly<Record<TrialName, string>> = {
  release: 'Deploying',
  exits: 'Trying a new image that crashes',
  silent: 'Trying a new image that hangs',
  registry: 'Trying a node failure without the registry',
};

const activityOf = (trial: TrialName): string =>
  activities[trial] ?? `Trying ${trial.replace(/^node /, 'a failure of ')}`;

/** What `swarmbox rehearse` prints while it runs: progress on stderr, and in a terminal, the changes as soon as they're known. */
export class ProgressDisplay {
  readonly #stdout: Stream;
  readonly #stderr: Stream;
  readonly #options: Options;
  hasPrintedChanges = false;

  /** The callbacks for `rehearse`. */
  readonly callbacks = {
    onChanges: (changes: readonly ServiceChange[], refusal: string | undefined): void => {
      // After a refusal, the whole report follows at once.
      if (!this.#stdout.isTTY || !this.#options.isText || refusal !== undefined) return;
      this.clear();
      this.#stdout.write(`${changesText({ name: this.#options.name, changes }, this.#options)}\n`);
      this.hasPrintedChanges = true;
    },
    onProgress: ({ trial, done, total }: Progress): void => {
      const line = `${activityOf(trial)} (${done} of ${total} trials done) …`;
      if (this.#stderr.isTTY) this.#replaceLine(line);
      else if (this.#options.isLong) this.#stderr.write(`${terminalText(line)}\n`);
    },
  };

  constructor({ stdout, stderr }: { readonly stdout: Stream; readonly stderr: Stream }, options: Options) {
    this.#stdout = stdout;
    this.#stderr = stderr;
    this.#options = options;
    this.#replaceLine(`${activityOf('release')} …`);
  }

  /** Erases the progress line. */
  clear(): void {
    this.#replaceLine('');
  }

  #replaceLine(line: string): void {
    const { isTTY, columns = 0 } = this.#stderr;
    // A line that wraps can't be erased.
    if (isTTY) this.#stderr.write(`\r\u001b[K${terminalText(line).slice(0, columns > 0 ? columns - 1 : undefined)}`);
  }
}
