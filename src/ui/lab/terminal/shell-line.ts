import { hasPrompt, typedAtPrompt } from './commands.ts';

/**
 * Keeps a phone's input field and the shell's line in agreement. The shell only gets the field's text with a key such as
 * Enter or Tab. After Tab or an arrow key it has a line of its own making, which the field then shows for further editing.
 */
export class ShellLine {
  /** What stands before the line; undefined while the shell has nothing of it. */
  #prompt: string | undefined;
  #text = '';

  /** Whether the shell has been given the field's line. */
  get isShared(): boolean {
    return this.#prompt !== undefined;
  }

  /**
   * Returns the keys that give the shell the field's text.
   * @param cursorLine the terminal's line up to the cursor
   */
  handOver(field: string, cursorLine: string): string {
    const [had, wanted] = [[...this.#text], [...field]];
    const differing = had.findIndex((letter, i) => letter !== wanted[i]);
    const kept = differing < 0 ? had.length : differing;
    this.#prompt ??= cursorLine;
    this.#text = field;
    return '\x7f'.repeat(had.length - kept) + wanted.slice(kept).join('');
  }

  /** Takes over what is left on the shell's line, as after a reload. Returns the field's text, which now begins with it. */
  adopt(field: string, cursorLine: string): string {
    const left = typedAtPrompt(cursorLine);
    if (this.isShared || left === '') return field;
    [this.#prompt, this.#text] = [cursorLine.slice(0, -left.length), left];
    return left + field;
  }

  /** Returns the field's text after the terminal has printed something. What was typed in the meantime is kept. */
  follow(field: string, cursorLine: string): string {
    // A line that was handed over while the lab was starting comes after a prompt that wasn't there yet.
    if (this.#prompt === '' && hasPrompt(cursorLine)) {
      const typed = typedAtPrompt(cursorLine);
      if (typed === '') return field;
      this.#prompt = cursorLine.slice(0, -typed.length);
    }
    if (this.#prompt === undefined || !cursorLine.startsWith(this.#prompt)) return field;
    const before = this.#text;
    this.#text = cursorLine.slice(this.#prompt.length);
    return field.startsWith(before) ? this.#text + field.slice(before.length) : field;
  }

  /** The part of the field's text that the shell hasn't got. */
  unsent(field: string): string {
    return field.startsWith(this.#text) ? field.slice(this.#text.length) : field;
  }

  /** Forgets the line, and returns what is left for the field. */
  end(field = ''): string {
    const rest = this.unsent(field);
    [this.#prompt, this.#text] = [undefined, ''];
    return rest;
  }
}
