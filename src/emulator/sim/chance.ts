type Words = readonly [number, number, number, number];

const INITIAL: Words = [0x9e3779b9 | 0, 0x243f6a88, 0xb7e15162 | 0, 0xdeadbeef | 0];

/** The state of a hash after more text. */
function absorb(state: Words, text: string): Words {
  let { 0: a, 1: b, 2: c, 3: d } = state;
  for (let i = 0; i < text.length; i++) {
    const k = text.charCodeAt(i);
    a = b ^ Math.imul(a ^ k, 597399067);
    b = c ^ Math.imul(b ^ k, 2869860233);
    c = d ^ Math.imul(c ^ k, 951274213);
    d = a ^ Math.imul(d ^ k, 2716044179);
  }
  return [a, b, c, d];
}

function scramble(word: number): number {
  let x = Math.imul(word ^ (word >>> 16), 0x85ebca6b);
  x = Math.imul(x ^ (x >>> 13), 0xc2b2ae35);
  return x ^ (x >>> 16);
}

function finish(state: Words): Words {
  let { 0: a, 1: b, 2: c, 3: d } = state;
  for (let round = 0; round < 4; round++) {
    a = scramble(a ^ b);
    b = scramble(b ^ c);
    c = scramble(c ^ d);
    d = scramble(d ^ a);
  }
  return [a >>> 0, b >>> 0, c >>> 0, d >>> 0];
}

/** A hash of four 32-bit words over every character of every part. Not cryptographic: a lab has no secrets. */
export const mix = (seed: string, ...parts: readonly (string | number)[]): Words =>
  finish(absorb(INITIAL, [seed, ...parts].join('\u0000')));

/** The draws of one kind. */
interface Series {
  /** The state of their hashes after the seed and the kind. */
  readonly state: Words;
  /** By owner. */
  readonly counts: Map<string, number>;
}

/**
 * Random values that do not depend on each other: each is a hash of (seed, kind, owner, n), where n counts that owner's
 * draws of that kind. So an additional draw changes no value of other owners or kinds.
 */
export class Chance {
  readonly #seed: string;
  readonly #known: Map<string, string>;
  readonly #series = new Map<string, Series>();

  /** @param known IDs that owners get first, by kind and owner: `node/swarm-worker1`; each is given once */
  constructor(seed: string, known = new Map<string, string>()) {
    this.#seed = seed;
    this.#known = known;
  }

  #draw(kind: string, owner: string): Words {
    let series = this.#series.get(kind);
    if (!series)
      this.#series.set(kind, (series = { state: absorb(INITIAL, `${this.#seed}\0${kind}\0`), counts: new Map() }));
    const n = series.counts.get(owner) ?? 0;
    series.counts.set(owner, n + 1);
    return finish(absorb(absorb(series.state, owner), `\0${n}`));
  }

  /** A fraction in [0, 1). */
  fraction(kind: string, owner: string): number {
    return this.#draw(kind, owner)[0] / 4294967296;
  }

  /** A whole number in [0, below). */
  integer(kind: string, owner: string, below: number): number {
    return Math.floor(this.fraction(kind, owner) * below);
  }

  /** A whole number in [low, high], for delays with jitter. */
  between(kind: string, owner: string, low: number, high: number): number {
    return low + this.integer(kind, owner, high - low + 1);
  }

  /** `length` hexadecimal digits: container, image and local network IDs have 64. */
  hex(kind: string, owner: string, length = 64): string {
    return digits(this.#draw(kind, owner), 16, length);
  }

  /** 25 base-36 digits, all equally likely, as every swarm object has (models moby/swarmkit identity). */
  id(kind: string, owner: string): string {
    const key = `${kind}/${owner}`;
    const known = this.#known.get(key);
    return this.#known.delete(key) ? known! : digits(this.#draw(kind, owner), 36, 25);
  }

  /**
   * `length` base-36 digits that hold as many 32-bit words as fit, with leading zeros: the parts of a join token (25 digits:
   * 128 bits, a secret; 50: 256 bits, a digest).
   */
  base36(kind: string, owner: string, length: number): string {
    const bitsPerDigit = 5.1699;
    let number = 0n;
    for (const word of words(this.#draw(kind, owner), Math.floor((length * bitsPerDigit) / 32)))
      number = (number << 32n) | BigInt(word);
    return number.toString(36).padStart(length, '0');
  }
}

/** `count` words; after the first four, more are hashed from those before. */
function words(from: Words, count: number): number[] {
  const all: number[] = [];
  for (let last = from; all.length < count;) {
    if (all.length > 0 && all.length % 4 === 0) last = mix(all.slice(-4).join(), all.length);
    all.push(last[all.length % 4] as number);
  }
  return all;
}

const digitsOf36 = '0123456789abcdefghijklmnopqrstuvwxyz';

/** Takes as many digits from each word as are equally likely. */
function digits(from: Words, base: 16 | 36, length: number): string {
  const each = base === 16 ? 8 : 5;
  let out = '';
  for (const word of words(from, Math.ceil(length / each))) {
    let rest = word;
    for (let i = 0; i < each; i++) {
      out += digitsOf36.charAt(rest % base);
      rest = Math.floor(rest / base);
    }
  }
  return out.slice(0, length);
}
