import { terminalText } from '../text/escape.ts';

export interface OutputStream {
  readonly isTTY?: boolean;
  readonly columns?: number;
  write(text: string): unknown;
}

export interface OutputStreams {
  readonly stdout: OutputStream;
  readonly stderr: OutputStream;
}

const erase = '\r\u001b[K';

/**
 * A line on stderr that says what a command is doing, if that is a terminal. Any other output erases it first, so code
 * that prints needn't know of it. It has no timer, because the emulator doesn't let timers run.
 */
export class ProgressLine {
  readonly #streams: OutputStreams;
  /** Present while the line is shown. */
  #shown: { readonly text: string; readonly release: () => void } | undefined;

  constructor(streams: OutputStreams = process) {
    this.#streams = streams;
  }

  /** Replaces the line with the activity and an ellipsis, and with how many of its parts are done if that is known. */
  show(activity: string, count?: { readonly done: number; readonly total: number }): void {
    const { stdout, stderr } = this.#streams;
    const { isTTY, columns = 0 } = stderr;
    if (!isTTY) return;
    const whole = terminalText(`${activity}${count ? ` (${count.done} of ${count.total} done)` : ''} …`);
    // A line that wraps can't be erased.
    const text = whole.slice(0, columns > 0 ? columns - 1 : undefined);
    if (text === this.#shown?.text) return;
    this.#shown?.release();
    stderr.write(erase + text);
    const releases = [stdout, stderr].map((stream) => beforeWriting(stream, () => this.clear()));
    this.#shown = { text, release: () => releases.forEach((release) => release()) };
  }

  clear(): void {
    if (!this.#shown) return;
    this.#shown.release();
    this.#shown = undefined;
    this.#streams.stderr.write(erase);
  }
}

/** Returns a function that undoes it, which `prepare` must call. */
function beforeWriting(stream: OutputStream, prepare: () => void): () => void {
  // oxlint-disable-next-line typescript/unbound-method -- It's only put back.
  const { write } = stream;
  stream.write = (...all) => {
    prepare();
    return stream.write(...all);
  };
  return () => void (stream.write = write);
}
