import { Gunzip, gzipSync } from 'fflate';
import { decodeUtf8, encodeUtf8 } from '../../sim/utf8.ts';

/** The first bytes of a file in gzip format (RFC 1952), as text: see sim/utf8.ts. */
const start = decodeUtf8(Uint8Array.of(0x1f, 0x8b));

export const isGzip = (text: string): boolean => text.startsWith(start);

/** Compresses a text. The result contains no time, so equal texts always have equal results. */
export const gzip = (text: string): string => decodeUtf8(gzipSync(encodeUtf8(text), { mtime: 0 }));

/** Uncompresses a text with all of its members; undefined if it is damaged or incomplete. */
export function gunzip(text: string): string | undefined {
  const pieces: Uint8Array[] = [];
  try {
    new Gunzip((piece) => pieces.push(piece)).push(encodeUtf8(text), true);
  } catch {
    return undefined;
  }
  const whole = new Uint8Array(pieces.reduce((sum, { length }) => sum + length, 0));
  let at = 0;
  for (const piece of pieces) {
    whole.set(piece, at);
    at += piece.length;
  }
  return decodeUtf8(whole);
}
