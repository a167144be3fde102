import { spliced, type Splice } from './yaml-edit.ts';

/* Writes splices as a unified diff whose context stops at lines that a report must not show. */

/** The most lines of context on each side of a change. */
const context = 3;

/** Old lines from `first` up to `end`, counted from 0, and the lines that replace them. */
interface Change {
  readonly first: number;
  readonly end: number;
  readonly added: readonly string[];
}

export interface Diff {
  readonly patch: string;
  /** Whether a hunk has no context after it. Without `--unidiff-zero`, git looks for such a hunk at the end of the file. */
  readonly needsUnidiffZero: boolean;
}

/** The lines of a text with their line endings. */
const split = (text: string): string[] => text.match(/[^\n]*\n|[^\n]+$/g) ?? [];

const marked = (sign: string, lines: readonly string[]): string =>
  lines.map((line) => sign + (line.endsWith('\n') ? line : `${line}\n\\ No newline at end of file\n`)).join('');

/** A text by its lines. */
export class Lines {
  readonly #text: string;
  readonly #lines: readonly string[];
  /** The offset of each line, and at last that of the text's end. */
  readonly #starts = [0];
  readonly #mayShow: (line: number) => boolean;

  /** @param mayShow whether a diff may contain a line, counted from 1 */
  constructor(text: string, mayShow: (line: number) => boolean) {
    this.#text = text;
    this.#lines = split(text);
    for (const line of this.#lines) this.#starts.push((this.#starts.at(-1) ?? 0) + line.length);
    this.#mayShow = mayShow;
  }

  #indexAt(offset: number): number {
    const index = this.#starts.findLastIndex((start) => start <= offset);
    return this.#text.endsWith('\n') ? index : Math.min(index, this.#lines.length - 1);
  }

  /** Whether lines inserted at an offset would be followed by context, or by the end of the file. */
  hasContextAt(offset: number): boolean {
    return offset === this.#text.length || this.#mayShow(this.#indexAt(offset) + 1);
  }

  #changes(splices: readonly Splice[]): Change[] {
    const groups: { first: number; end: number; splices: Splice[] }[] = [];
    for (const splice of splices) {
      const [first, end] = [this.#indexAt(splice.from), Math.min(this.#indexAt(splice.to) + 1, this.#lines.length)];
      const last = groups.at(-1);
      if (last && first < last.end) Object.assign(last, { end, splices: [...last.splices, splice] });
      else groups.push({ first, end, splices: [splice] });
    }
    return groups.map(({ first, end, splices: own }) => {
      const added = split(spliced(this.#text, own, this.#starts[first], this.#starts[end]));
      for (; end > first && added.at(-1) === this.#lines[end - 1]; end--) added.pop();
      for (; first < end && added[0] === this.#lines[first]; first++) added.shift();
      return { first, end, added };
    });
  }

  #isShown(first: number, end: number): boolean {
    for (let i = first; i < end; i++) if (!this.#mayShow(i + 1)) return false;
    return true;
  }

  /** The diff for a file; undefined if it changes a line that must not be shown. */
  diff(name: string, splices: readonly Splice[]): Diff | undefined {
    const hunks: [Change, ...Change[]][] = [];
    for (const change of this.#changes(splices)) {
      if (!this.#isShown(change.first, change.end)) return undefined;
      const end = hunks.at(-1)?.at(-1)?.end ?? -Infinity;
      if (change.first - end <= 2 * context && this.#isShown(end, change.first)) hunks.at(-1)?.push(change);
      else hunks.push([change]);
    }
    // A tab ends a file name that has spaces.
    const label = name.includes(' ') ? `${name}\t` : name;
    let [patch, shift] = [`--- a/${label}\n+++ b/${label}\n`, 0];
    let needsUnidiffZero = false;
    for (const changes of hunks) {
      const last = changes.at(-1)?.end ?? 0;
      let [from, to] = [changes[0].first, last];
      // The first line is left out, because the file on disk may start with a byte-order mark.
      while (from > 1 && changes[0].first - from < context && this.#mayShow(from)) from--;
      while (to < this.#lines.length && to - last < context && this.#mayShow(to + 1)) to++;
      if (to === last && to < this.#lines.length) needsUnidiffZero = true;
      let [body, at, growth] = ['', from, 0];
      for (const { first, end, added } of changes) {
        body += marked(' ', this.#lines.slice(at, first)) + marked('-', this.#lines.slice(first, end));
        body += marked('+', added);
        [at, growth] = [end, growth + added.length - (end - first)];
      }
      // An empty range is written as the line before it.
      const range = (start: number, count: number): string => `${count === 0 ? start : start + 1},${count}`;
      patch += `@@ -${range(from, to - from)} +${range(from + shift, to - from + growth)} @@\n`;
      patch += body + marked(' ', this.#lines.slice(at, to));
      shift += growth;
    }
    return { patch, needsUnidiffZero };
  }
}
