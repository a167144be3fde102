import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';

/** A file is in a legacy encoding, or isn't text at all. */
export class EncodingError extends Error {
  constructor() {
    super("This doesn't look like a text file. Save it as UTF-8 and try again.");
  }
}

/** The encoding that a file's byte-order mark names, if it has one. */
export const markedEncoding = getBOMEncoding;

/** UTF-8, or UTF-16 with a byte-order mark, which is left out; undefined for anything else. */
export function decodeText(bytes: Uint8Array): string | undefined {
  try {
    const text = new TextDecoder(markedEncoding(bytes) ?? 'utf-8', { fatal: true }).decode(bytes);
    return text.includes('\0') ? undefined : text;
  } catch {
    return undefined;
  }
}

/** @throws EncodingError unless `decodeText` can read it */
export function textOfFile(bytes: Uint8Array): string {
  const text = decodeText(bytes);
  if (text === undefined) throw new EncodingError();
  return text;
}
