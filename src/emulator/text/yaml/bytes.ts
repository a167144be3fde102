import { decodeUtf8, encodeUtf8 } from '../../sim/utf8.ts';

/* Decodes the bytes of a file like the client does, before it reads them as YAML. */

/** The client reads this many bytes at a time, and refuses all of them if any is invalid. */
const PIECE = 512;

/** A character that is not allowed in a file, or an invalid byte, which is a lone surrogate here. */
export const forbidden = /[^\t\n\r\x20-\x7e\x85\xa0-\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/u;

/** The error for the invalid bytes at a position. Unicode 15, section 3.9 defines which sequences are characters. */
function wordsFor(bytes: Uint8Array, isEnd: boolean): string {
  const first = bytes[0] as number;
  const width = first < 0x80 ? 1 : first < 0xc0 ? 0 : first < 0xe0 ? 2 : first < 0xf0 ? 3 : first < 0xf8 ? 4 : 0;
  if (width === 0) return 'invalid leading UTF-8 octet';
  const rest = [...bytes.subarray(1, width)];
  if (isEnd && rest.length < width - 1) return 'incomplete UTF-8 octet sequence';
  if (rest.some((byte) => byte >> 6 !== 2)) return 'invalid trailing UTF-8 octet';
  const code = rest.reduce((sum, byte) => sum * 64 + (byte & 63), width === 1 ? first : first & (0x7f >> width));
  if (width > 1 && code < ([0, 0, 0x80, 0x800, 0x10000][width] as number)) return 'invalid length of a UTF-8 sequence';
  return code > 0x10ffff || (code >= 0xd800 && code < 0xe000)
    ? 'invalid Unicode character'
    : 'control characters are not allowed';
}

/** The byte-order marks of UTF-16, which PowerShell may use for a file. */
const marks: Readonly<Record<string, string>> = { '\udcff\udcfe': 'utf-16le', '\udcfe\udcff': 'utf-16be' };

/** The text of a file with `\n` as its line breaks, up to the position where the client fails, with its error. */
export function readable(file: string): { text: string; end: number; words: string } {
  const encoding = marks[file.slice(0, 2)];
  const given = encoding === undefined ? file : new TextDecoder(encoding).decode(encodeUtf8(file));
  const clean = (text: string): string => text.replace(/^\ufeff{1,2}/, '').replace(/\r\n?|\x85/g, '\n');
  const found = given.search(forbidden);
  if (found < 0) return { text: clean(given), end: Infinity, words: '' };
  const before = encodeUtf8(given.slice(0, found));
  const pieces = before.subarray(0, before.length - (before.length % PIECE));
  // The longest character has four bytes.
  const next = given.slice(found, found + 4);
  const words = wordsFor(encodeUtf8(next), found + next.length === given.length);
  return { text: clean(given), end: clean(decodeUtf8(pieces)).length, words };
}
