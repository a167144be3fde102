import type { Replacement } from '../../../blocks/fill.ts';

const escaped = (text: string): string => text.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&');

/** The placeholders that the reader fills in. */
export class Blanks {
  /** The line that waits for them. */
  #line = '';
  #names: readonly string[] = [];
  /** The placeholder at the cursor, until the reader presses a key. */
  #atCursor = '';
  /** Those of the current block, whose other commands get them too. */
  readonly #values = new Map<string, string>();
  /** Another block may need a different value, so these are only offered. */
  readonly #lastValues = new Map<string, string>();

  beginBlock(): void {
    for (const [name, value] of this.#values) this.#lastValues.set(name, value);
    this.#values.clear();
  }

  /** What the reader has filled in for a placeholder in an earlier block; empty if nothing. */
  lastValue(name: string): string {
    return this.#lastValues.get(name) ?? '';
  }

  /** Begins to wait for the placeholders of a line. Returns the offset of the first, where the cursor belongs. */
  propose(line: string, names: readonly string[]): number {
    [this.#line, this.#names] = [line, names];
    this.#atCursor = names.toSorted((a, b) => line.indexOf(a) - line.indexOf(b))[0]!;
    return line.indexOf(this.#atCursor);
  }

  /** The keys to send when the reader types. Text replaces the placeholder, as if that were selected. */
  editKeys(keys: string): string {
    const deletions = /^(?:\x1b\[200~)?[^\x00-\x1f\x7f]/.test(keys) ? [...this.#atCursor].length : 0;
    this.#atCursor = '';
    return '\x1b[3~'.repeat(deletions) + keys;
  }

  lineWith(values: ReadonlyMap<string, string>): string {
    return [...values].reduce((text, [name, value]) => text.replaceAll(name, () => value), this.#line);
  }

  /** Notes the values in the line as it was sent, unless the reader has changed more than its placeholders. */
  learn(sent: string): void {
    // Split by a group, the line has its placeholders at the odd positions.
    const parts = this.#line.split(new RegExp(`(${this.#names.map(escaped).join('|')})`));
    const pattern = parts.map((part, i) => (i % 2 === 1 ? '([^\\s<>]+)' : escaped(part))).join('');
    const [, ...values] = new RegExp(`^${pattern}$`).exec(sent.trim()) ?? [];
    for (const [i, value] of values.entries()) this.#values.set(parts[2 * i + 1]!, value);
  }

  /** A later command with the values so far. */
  reuse(command: { text: string; replacements: Replacement[] }): { text: string; replacements: Replacement[] } {
    const reused = [...this.#values].flatMap(([from, to]) => (command.text.includes(from) ? { from, to } : []));
    return {
      text: reused.reduce((text, { from, to }) => text.replaceAll(from, () => to), command.text),
      replacements: [...command.replacements, ...reused],
    };
  }
}
