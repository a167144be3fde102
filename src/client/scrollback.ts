/** Output, with the width of the terminal that its programs wrapped it for. */
export interface Printed {
  readonly cols: number;
  text: string;
}

/** The number of characters that are kept at least. */
const keptLength = 200_000;

/** A terminal's latest output, for a screen that is attached later. */
export class Scrollback {
  readonly parts: Printed[] = [];
  #length = 0;

  add(text: string, cols: number): void {
    if (text === '') return;
    const last = this.parts.at(-1);
    if (last?.cols === cols) last.text += text;
    else this.parts.push({ cols, text });
    this.#length += text.length;
    if (this.#length > 2 * keptLength) this.#trim();
  }

  #trim(): void {
    while (this.#length - this.parts[0]!.text.length >= keptLength) this.#length -= this.parts.shift()!.text.length;
    const first = this.parts[0]!;
    first.text = first.text.slice(this.#length - keptLength);
    this.#length = keptLength;
  }
}
