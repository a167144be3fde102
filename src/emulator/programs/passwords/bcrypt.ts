import { checkSteps } from '../../sim/index.ts';

/* bcrypt (Provos and Mazières 1999), as `htpasswd -B` writes and registries read it. */

const DIGITS = './ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789';
const [SUBKEYS, BOXES] = [18, 1024];

/** Computes the fractional bits of π by Machin's formula: they are the initial state of Blowfish. */
function fractionOfPi(words: number): Uint32Array {
  const spare = 64n;
  const one = 1n << (BigInt(words * 32) + spare);
  const arctan = (inverse: bigint): bigint => {
    let sum = 0n;
    let term = one / inverse;
    for (let n = 1n; term !== 0n; n += 2n) {
      sum += n % 4n === 1n ? term / n : -term / n;
      term /= inverse * inverse;
    }
    return sum;
  };
  const hex = ((16n * arctan(5n) - 4n * arctan(239n) - 3n * one) >> spare).toString(16).padStart(words * 8, '0');
  return Uint32Array.from({ length: words }, (_, i) => parseInt(hex.slice(i * 8, i * 8 + 8), 16));
}

let beginning: Uint32Array | undefined;

/** Blowfish with its subkeys and boxes in one array, as the key schedule goes through them. */
class Blowfish {
  readonly #state = (beginning ??= fractionOfPi(SUBKEYS + BOXES)).slice();

  encrypt(pair: [number, number]): void {
    const state = this.#state;
    const at = (box: number, byte: number): number => state[SUBKEYS + box * 256 + (byte & 255)] ?? 0;
    let [left, right] = pair;
    for (let round = 0; round < 16; round++) {
      left ^= state[round] ?? 0;
      right ^= (((at(0, left >>> 24) + at(1, left >>> 16)) ^ at(2, left >>> 8)) + at(3, left)) | 0;
      [left, right] = [right, left];
    }
    pair[0] = right ^ (state[17] ?? 0);
    pair[1] = left ^ (state[16] ?? 0);
  }

  /** Mixes a key into the state, with a salt. */
  expand(key: readonly number[], salt: readonly number[] = [0]): void {
    const state = this.#state;
    for (let i = 0; i < SUBKEYS; i++) state[i] = (state[i] ?? 0) ^ (key[i % key.length] ?? 0);
    const pair: [number, number] = [0, 0];
    for (let i = 0; i < state.length; i += 2) {
      pair[0] ^= salt[i % salt.length] ?? 0;
      pair[1] ^= salt[(i + 1) % salt.length] ?? 0;
      this.encrypt(pair);
      [state[i], state[i + 1]] = pair;
    }
  }
}

/** Big-endian words of bytes, which are repeated as often as needed. */
const words = (bytes: Uint8Array, count: number): number[] =>
  Array.from({ length: count }, (_, i) =>
    [0, 1, 2, 3].reduce((word, j) => (word << 8) | (bytes[(i * 4 + j) % bytes.length] ?? 0), 0),
  );

function encode(bytes: readonly number[]): string {
  const bits = bytes.map((byte) => byte.toString(2).padStart(8, '0')).join('');
  return (bits.match(/.{1,6}/g) ?? []).map((six) => DIGITS.charAt(parseInt(six.padEnd(6, '0'), 2))).join('');
}

function decode(text: string): Uint8Array {
  const bits = [...text].map((digit) => DIGITS.indexOf(digit).toString(2).padStart(6, '0')).join('');
  return Uint8Array.from((bits.match(/.{8}/g) ?? []).map((byte) => parseInt(byte, 2)));
}

/**
 * The hash of a password. @param setting `$2y$05$` and 22 characters of salt; the rest is ignored, so a hash can serve
 * as the setting to check a password
 */
export function bcrypt(password: Uint8Array, setting: string): string {
  const [whole = '', cost = '05', salt = ''] = /^\$2[aby]\$(\d\d)\$([./A-Za-z0-9]{22})/.exec(setting) ?? [];
  const key = words(Uint8Array.from([...password.subarray(0, 71), 0]), SUBKEYS);
  const salted = words(decode(salt), 4);
  const cipher = new Blowfish();
  cipher.expand(key, salted);
  checkSteps(256 * 2 ** Number(cost));
  for (let n = 2 ** Number(cost); n > 0; n--) {
    cipher.expand(key);
    cipher.expand(salted);
  }
  const text = words(new TextEncoder().encode('OrpheanBeholderScryDoubt'), 6);
  const bytes: number[] = [];
  for (let i = 0; i < text.length; i += 2) {
    const pair: [number, number] = [text[i] ?? 0, text[i + 1] ?? 0];
    for (let n = 0; n < 64; n++) cipher.encrypt(pair);
    for (const word of pair) bytes.push((word >>> 24) & 255, (word >>> 16) & 255, (word >>> 8) & 255, word & 255);
  }
  return whole + encode(bytes.slice(0, 23));
}
