/*
 * Turns the keys of a terminal into lines of text. The shells' own reports won't do: they need a replay, and have neither
 * erased keys nor answers at prompts. Every printable key ends up in some line, however far the real line differs.
 */

export interface TypedLine {
  readonly text: string;
  /** The script line of its first key. */
  readonly line: number;
  /** Whether it was entered in this form. Text that was erased or cancelled is still in the script. */
  readonly isEntered: boolean;
}

const keyPattern = /\x1b(?:\[[\d;]*[A-Za-z~]|O[A-Z])|[^\x00-\x1f\x7f]+|[^]/g;

export class LineEditor {
  readonly #lines: TypedLine[] = [];
  readonly #history: string[] = [];
  /** The text on either side of the cursor. */
  #left = '';
  #right = '';
  #firstLine: number | undefined;
  /** How far the arrow keys have gone back in the history. */
  #depth = 0;
  /** Whether the text has characters that none of the lines has yet. */
  #hasNews = false;

  /** Every line so far, with the one that is still being typed. */
  get lines(): readonly TypedLine[] {
    this.#keepDraft();
    return this.#lines;
  }

  /** @param line the index of the script line that has these keys */
  type(keys: string, line: number): void {
    for (const [key] of keys.matchAll(keyPattern)) {
      this.#firstLine ??= line;
      this.#press(key.replace(/^\x1b[[O]/, '\x1b'));
    }
  }

  #press(key: string): void {
    const [left, right] = [this.#left, this.#right];
    if (key === '\r' || key === '\n') this.#enter();
    else if (key === '\x7f' || key === '\b') this.#replace(left.slice(0, -1), right);
    else if (key === '\x1b3~') this.#replace(left, right.slice(1));
    else if (key === '\x17') this.#replace(left.slice(0, left.trimEnd().lastIndexOf(' ') + 1), right);
    else if (key === '\x15') this.#replace('', right);
    else if (key === '\x0b') this.#replace(left, '');
    else if (key === '\x1bD') this.#moveTo(left.length - 1);
    else if (key === '\x1bC') this.#moveTo(left.length + 1);
    else if (key === '\x1bH' || key === '\x01') this.#moveTo(0);
    else if (key === '\x1bF' || key === '\x05') this.#moveTo(Infinity);
    else if (key === '\x1bA' || key === '\x1bB') this.#recall(key === '\x1bA' ? 1 : -1);
    // What Tab adds comes from the lab, so it only ends a word.
    else if (key === '\t') this.#left += left.endsWith(' ') ? '' : ' ';
    // Ctrl-C discards a line. Ctrl-D, and the keys with which editors save and quit, end one.
    else if (key === '\x03') this.#cancel();
    else if ('\x04\x0f\x13\x18\x1b'.includes(key) && left + right !== '') this.#enter();
    else if (key >= ' ') [this.#left, this.#hasNews] = [left + key, true];
  }

  #enter(): void {
    const text = this.#left + this.#right;
    this.#lines.push({ text, line: this.#firstLine!, isEntered: true });
    if (text !== '') this.#history.push(text);
    this.#hasNews = false;
    this.#cancel();
  }

  #cancel(): void {
    this.#replace('', '');
    [this.#firstLine, this.#depth] = [undefined, 0];
  }

  #replace(left: string, right: string): void {
    this.#keepDraft();
    [this.#left, this.#right] = [left, right];
  }

  #keepDraft(): void {
    if (this.#hasNews) this.#lines.push({ text: this.#left + this.#right, line: this.#firstLine!, isEntered: false });
    this.#hasNews = false;
  }

  #moveTo(cursor: number): void {
    const text = this.#left + this.#right;
    [this.#left, this.#right] = [text.slice(0, Math.max(0, cursor)), text.slice(Math.max(0, cursor))];
  }

  #recall(by: number): void {
    this.#depth = Math.min(this.#history.length, Math.max(0, this.#depth + by));
    this.#replace(this.#history[this.#history.length - this.#depth] ?? '', '');
  }
}
