import { hasPrompt } from './commands.ts';
import { typedText } from './typed-text.ts';

/** What a shell prints when it starts a job: its number and its process ID. */
const jobStarted = /^\[\d+\] \d+\r?$/m;

/**
 * Tells what a terminal's background jobs print from what is typed there. Their output continues the prompt's line, and
 * leaves the cursor on a line without a prompt, where the learner goes on typing.
 */
export class JobOutput {
  #hasHadJobs = false;
  /** The prompt, and what was typed there, before output pushed the cursor away. */
  #interrupted = '';
  /** The keys of the line that is being typed. */
  #keys = '';
  /** Pasted lines wait at the prompt for Enter, and look like output. */
  #hasPastedLines = false;

  noteKeys(keys: string): void {
    this.#hasPastedLines ||= keys.includes('\x1b[200~') && /[\r\n]/.test(keys);
    // Enter, Ctrl-C and Ctrl-U begin a new line.
    this.#keys = (this.#keys + keys).split(/[\r\x03\x15]/).at(-1)!;
  }

  /** Returns whether the output may have ended a line of a job's. */
  noteOutput(data: string): boolean {
    this.#hasHadJobs ||= jobStarted.test(data);
    return this.#hasHadJobs && data.includes('\n');
  }

  /** The lines since the screen's mark, as if the first had never been parted from its prompt. */
  withPrompt([first = '', ...others]: readonly string[]): string[] {
    return [hasPrompt(first) ? first : this.#interrupted + first, ...others];
  }

  /** The shell has printed a new prompt. */
  reset(): void {
    this.#interrupted = '';
    this.#hasPastedLines = false;
  }

  /**
   * Takes the output off the end of a waiting shell's lines. The screen then needs a new mark.
   * @returns undefined unless whole lines have come after the last prompt. `rest` ends with that prompt
   */
  take(lines: readonly string[]): { rest: string[]; output: string } | undefined {
    const at = lines.findLastIndex(hasPrompt);
    if (!this.#hasHadJobs || this.#hasPastedLines || at < 0 || lines.at(-1) !== '') return undefined;
    const line = lines[at]!;
    const prompt = /^.*?@[\w-]+:[^#$]*[#$]/.exec(line)![0];
    const typed = `${prompt} ${typedText(this.#keys)}`;
    this.#interrupted = line.startsWith(typed) ? typed : `${prompt} `;
    const output = [line.slice(this.#interrupted.length), ...lines.slice(at + 1)].join('\n');
    return { rest: [...lines.slice(0, at), prompt], output: output.replace(/^\n+/, '').trimEnd() };
  }
}
