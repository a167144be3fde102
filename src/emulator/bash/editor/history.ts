import { second, type Micros } from '../../sim/index.ts';
/** The position in the history while moving with Up and Down; the line that was being typed is at the end. */
export class HistoryPosition {
  readonly #entries: readonly string[];
  readonly #edited = new Map<number, string>();
  #at: number;

  constructor(entries: readonly string[]) {
    this.#entries = entries;
    this.#at = entries.length;
  }

  /** Moves by one entry and returns it; undefined: there is none. @param present the text of the current entry as edited */
  go(by: -1 | 1, present: string): string | undefined {
    const next = this.#at + by;
    if (next < 0 || next > this.#entries.length) return undefined;
    this.#edited.set(this.#at, present);
    this.#at = next;
    return this.#edited.get(next) ?? this.#entries[next] ?? '';
  }

  /** Goes to an entry found by searching. */
  jump(index: number): void {
    this.#at = index;
  }

  /** The latest entry at or before `from` that contains the text: its index, or -1. */
  search(text: string, from: number): number {
    for (let i = Math.min(from, this.#entries.length - 1); i >= 0; i--) if (this.#entries[i]?.includes(text)) return i;
    return -1;
  }
}

/** The command lines that a user has typed on a machine, and when. */
export class History {
  readonly lines: string[] = [];
  readonly times: Micros[] = [];
  /** The history file's text when it was last read or written. */
  file = '';
  /** How many of the last lines aren't in the file. */
  unsaved = 0;

  /** Appends a line, except blank lines, repetitions and lines that begin with a blank. */
  remember(line: string, now: Micros): void {
    const text = line.replace(/\n$/, '');
    if (text.trim() === '' || this.lines.at(-1) === text || text.startsWith(' ')) return;
    this.lines.push(text);
    this.times.push(now);
    this.unsaved++;
  }

  /** Adds the lines of a history file that haven't been read yet. A line `#SECONDS` gives the time of the next. */
  read(text: string, now: Micros): void {
    const unread = text.startsWith(this.file) ? text.slice(this.file.length) : text;
    for (const [, seconds, line = ''] of unread.matchAll(/^(?:#(\d+)\n)?(.+)/gm)) {
      const at = this.lines.length - this.unsaved;
      this.lines.splice(at, 0, line);
      this.times.splice(at, 0, seconds === undefined ? now : Number(seconds) * second);
    }
    this.file = text;
  }

  remove(start: number, count: number): void {
    const saved = this.lines.length - this.unsaved;
    this.lines.splice(start, count);
    this.unsaved -= this.times.splice(start, count).filter((_, i) => start + i >= saved).length;
  }
}

/** Adds a line to a history entry: joined to one line if the syntax allows it (bash's cmdhist). */
export function oneLine(before: string, line: string, literal: boolean): string {
  if (literal) return `${before}\n${line}`;
  return /(?:\b(?:do|then|else|in)|[{(|;&])\s*$/.test(before) || line.trim() === ''
    ? `${before} ${line}`
    : `${before}; ${line}`;
}
