import type { Terminal } from '../host/index.ts';

/** One line of progress: `id: action`, with a bar if the total is known. */
export interface ProgressStep {
  readonly id: string;
  readonly action: string;
  readonly current?: number;
  readonly total?: number;
  /** Text after the bar of a pull: `1.2MB/3MB`. */
  readonly counts?: string;
}

/**
 * Lines of progress. A terminal shows them in place; in other output each change without a bar becomes a new line.
 * Models moby pkg/jsonmessage.
 */
export class ProgressLines {
  readonly #terminal: Terminal | undefined;
  /** What has a line on the screen, from the top down. */
  #shown: string[] = [];

  /** @param terminal that of standard output, if it has one */
  constructor(terminal: Terminal | undefined) {
    this.#terminal = terminal;
  }

  /** The output that shows a step. */
  draw(step: ProgressStep): string {
    const { id, action } = step;
    const bar = this.#bar(step);
    if (!this.#terminal) return bar === '' ? `${id}: ${action}\n` : '';
    const isNew = !this.#shown.includes(id);
    if (isNew) this.#shown.push(id);
    const up = this.#shown.length - this.#shown.indexOf(id);
    return `${isNew ? '\n' : ''}\x1b[${up}A\x1b[2K\r${id}: ${action} ${bar}\r\x1b[${up}B`;
  }

  /** Returns a line that stays on the screen; later progress is drawn below it. */
  message(text: string): string {
    this.#shown = [];
    return `${text}\n`;
  }

  #bar({ current = 0, total = 0, counts = '' }: ProgressStep): string {
    if (current <= 0 && total <= 0) return '';
    const width = this.#terminal?.size.cols ?? 200;
    if (total <= 0) return counts;
    const filled = Math.min(50, Math.floor(Math.floor((current / total) * 100) / 2));
    const box = width > 110 ? `[${'='.repeat(filled)}>${' '.repeat(50 - filled)}] ` : '';
    return box + counts;
  }
}
