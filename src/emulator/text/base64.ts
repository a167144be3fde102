import { encodeUtf8 } from '../sim/utf8.ts';

const ALPHABET = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';

/** Base64 of bytes, in one line. */
export function encodeBase64(bytes: Uint8Array): string {
  let out = '';
  for (let i = 0; i < bytes.length; i += 3) {
    const [a = 0, b, c] = [bytes[i], bytes[i + 1], bytes[i + 2]];
    const word = (a << 16) | ((b ?? 0) << 8) | (c ?? 0);
    out += ALPHABET.charAt(word >> 18) + ALPHABET.charAt((word >> 12) & 63);
    out +=
      (b === undefined ? '=' : ALPHABET.charAt((word >> 6) & 63)) +
      (c === undefined ? '=' : ALPHABET.charAt(word & 63));
  }
  return out;
}

/** The bytes of base64; white space is ignored. Undefined for a text that is not base64. */
export function decodeBase64(text: string): Uint8Array | undefined {
  const clean = text.replace(/\s/g, '');
  if (!/^[A-Za-z0-9+/]*={0,2}$/.test(clean) || clean.length % 4 === 1) return undefined;
  const bytes: number[] = [];
  let [word, bits] = [0, 0];
  for (const c of clean.replace(/=/g, '')) {
    word = ((word << 6) | ALPHABET.indexOf(c)) & 0xffffff;
    bits += 6;
    if (bits >= 8) {
      bits -= 8;
      bytes.push((word >> bits) & 255);
    }
  }
  return Uint8Array.from(bytes);
}

/** A text's UTF-8 bytes as base64. */
export const toBase64 = (text: string): string => encodeBase64(encodeUtf8(text));

/** Decodes base64 to text. Each byte that is not UTF-8 becomes a character. */
export function fromBase64(data: string): string {
  const bytes = [...(decodeBase64(data) ?? [])];
  try {
    return decodeURIComponent(bytes.map((byte) => `%${byte.toString(16).padStart(2, '0')}`).join(''));
  } catch {
    return bytes.map((byte) => String.fromCharCode(byte)).join('');
  }
}
