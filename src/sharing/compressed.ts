import { fromBase64, toBase64 } from './base64.ts';
import { SharingError } from './sharing-error.ts';

/*
 * Compressed bytes as text that an address can contain: zlib, then base64url. The checksum at the end of the data
 * reveals a changed character.
 */

export const compressed = async (bytes: Uint8Array<ArrayBuffer>): Promise<string> =>
  toBase64(await collect(pipe(bytes, new CompressionStream('deflate')), Infinity));

/**
 * @param limit the most bytes that the text may unpack to
 * @throws SharingError where they are more; another error where the text is damaged
 */
export const decompressed = (text: string, limit: number): Promise<Uint8Array<ArrayBuffer>> =>
  collect(pipe(fromBase64(text), new DecompressionStream('deflate')), limit);

const pipe = (bytes: Uint8Array<ArrayBuffer>, through: TransformStream): ReadableStream<Uint8Array> =>
  new Blob([bytes]).stream().pipeThrough(through as TransformStream<Uint8Array, Uint8Array>);

async function collect(stream: ReadableStream<Uint8Array>, limit: number): Promise<Uint8Array<ArrayBuffer>> {
  const parts: Uint8Array<ArrayBuffer>[] = [];
  let size = 0;
  const reader = stream.getReader();
  for (let next = await reader.read(); !next.done; next = await reader.read()) {
    size += next.value.length;
    if (size > limit) {
      void reader.cancel();
      throw new SharingError('large');
    }
    parts.push(next.value as Uint8Array<ArrayBuffer>);
  }
  return new Uint8Array(await new Blob(parts).arrayBuffer());
}
