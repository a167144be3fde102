import type { Chance, Co } from '../../sim/index.ts';

/** The most characters that one read of a random device returns. */
const NOISE = 4_096;

/** Random ASCII characters, so that each is one byte in UTF-8: a xorshift generator with one seeded draw per read. */
export function* noise(max: number, chance: Chance): Co<string> {
  const codes = new Uint8Array(Math.min(max, NOISE));
  let word = chance.integer('urandom', '', 0xffffffff) + 1;
  for (let i = 0; i < codes.length; i++) {
    word ^= word << 13;
    word ^= word >>> 17;
    word ^= word << 5;
    codes[i] = (word >>> 9) & 0x7f;
  }
  return String.fromCharCode(...codes);
}
