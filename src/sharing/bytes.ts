/*
 * Encodes numbers and texts as bytes. A number takes as few bytes as possible (LEB128: seven bits in each, and the
 * highest bit means that more follow).
 */

/** The data end too early, or contain a value that no writer writes. */
export class DamagedError extends Error {}

export class Writer {
  #bytes = new Uint8Array(1024);
  #length = 0;

  get bytes(): Uint8Array<ArrayBuffer> {
    return this.#bytes.slice(0, this.#length);
  }

  byte(value: number): void {
    this.raw([value]);
  }

  /** A whole number from 0 to 2^53 - 1. */
  number(value: number): void {
    let rest = value;
    for (; rest >= 0x80; rest = Math.floor(rest / 0x80)) this.byte((rest % 0x80) + 0x80);
    this.byte(rest);
  }

  text(value: string): void {
    const encoded = new TextEncoder().encode(value);
    this.number(encoded.length);
    this.raw(encoded);
  }

  raw(values: ArrayLike<number>): void {
    const length = this.#length + values.length;
    if (length > this.#bytes.length) {
      const larger = new Uint8Array(Math.max(length, 2 * this.#bytes.length));
      larger.set(this.#bytes);
      this.#bytes = larger;
    }
    this.#bytes.set(values, this.#length);
    this.#length = length;
  }
}

export class Reader {
  readonly #bytes: Uint8Array;
  #at = 0;

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes;
  }

  /** The number of bytes that have not been read yet. */
  get remaining(): number {
    return this.#bytes.length - this.#at;
  }

  byte(): number {
    const value = this.#bytes[this.#at++];
    if (value === undefined) throw new DamagedError('It ends too early.');
    return value;
  }

  number(): number {
    let value = 0;
    for (let unit = 1; ; unit *= 0x80) {
      const byte = this.byte();
      value += (byte % 0x80) * unit;
      if (!Number.isSafeInteger(value)) throw new DamagedError('A number is too large.');
      if (byte < 0x80) return value;
    }
  }

  text(): string {
    // A byte order mark at the start of a pasted text is a part of that text.
    return new TextDecoder('utf-8', { ignoreBOM: true }).decode(this.raw(this.number()));
  }

  raw(length: number): Uint8Array {
    if (length > this.remaining) throw new DamagedError('It ends too early.');
    return this.#bytes.subarray(this.#at, (this.#at += length));
  }
}
