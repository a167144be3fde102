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

/** Adds a line to a history entry: joined to one line if the syntax allows it (bash's cmdhist). */
export function oneLine(before: string, line: string, literal: boolean): string {
  if (literal) return `${before}\n${line}`;
  return /(?:\b(?:do|then|else|in)|[{(|;&])$/.test(before.trimEnd().slice(-8)) || line.trim() === ''
    ? `${before} ${line}`
    : `${before}; ${line}`;
}
