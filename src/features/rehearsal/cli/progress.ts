import { ProgressLine, type OutputStream, type OutputStreams } from '../../../cli/progress-line.ts';
import type { Progress, ServiceChange, TrialName } from '../model/index.ts';
import { terminalText } from '../../../text/escape.ts';
import { changesText, type TextOptions } from '../model/report/text.ts';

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
  readonly #stdout: OutputStream;
  readonly #stderr: OutputStream;
  readonly #line: ProgressLine;
  readonly #options: Options;
  hasPrintedChanges = false;

  /** The callbacks for `rehearse`. */
  readonly callbacks = {
    onChanges: (changes: readonly ServiceChange[], refusal: string | undefined): void => {
      // After a refusal, the whole report follows at once.
      if (!this.#stdout.isTTY || !this.#options.isText || refusal !== undefined) return;
      this.#stdout.write(`${changesText({ name: this.#options.name, changes }, this.#options)}\n`);
      this.hasPrintedChanges = true;
    },
    onProgress: ({ trial, done, total }: Progress): void => {
      const line = `${activityOf(trial)} (${done} of ${total} trials done)`;
      if (this.#stderr.isTTY) this.#line.show(line);
      else if (this.#options.isLong) this.#stderr.write(`${terminalText(line)} …\n`);
    },
  };

  constructor({ stdout, stderr }: OutputStreams, options: Options) {
    this.#stdout = stdout;
    this.#stderr = stderr;
    this.#options = options;
    this.#line = new ProgressLine({ stdout, stderr });
    this.#line.show(activityOf('release'));
  }

  /** Erases the progress line. */
  clear(): void {
    this.#line.clear();
  }
}
