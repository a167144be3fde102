import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { readable, utf8Length } from '../../../../src/emulator/sim/index.ts';
import { decodeUtf8, encodeUtf8, Utf8Reader } from '../../../../src/emulator/sim/utf8.ts';

const anyBytes = fc.uint8Array({ maxLength: 40 });
/** Bytes with characters of two, three and four bytes, some of them incomplete. */
const nearlyText = fc
  .tuple(fc.string({ unit: 'grapheme', maxLength: 20 }), anyBytes, fc.nat(60))
  .map(([text, noise, cut]) => Uint8Array.of(...new TextEncoder().encode(text).subarray(cut % 7), ...noise));

describe('bytes as text', () => {
  it('come out as they went in, and are counted', async () => {
    await fc.assert(
      fc.property(fc.oneof(anyBytes, nearlyText), (bytes) => {
        const text = decodeUtf8(bytes);
        expect(encodeUtf8(text)).toEqual(bytes);
        expect(utf8Length(text)).toBe(bytes.length);
      }),
    );
  });

  it('are the usual text where they are UTF-8', () => {
    const text = '\ufeff안녕 💀 é\n';
    expect(decodeUtf8(new TextEncoder().encode(text))).toBe(text);
    expect(decodeUtf8(Uint8Array.of(0xff, ...new TextEncoder().encode(text)))).toBe(`\udcff${text}`);
  });

  it('are the same in pieces as at once', async () => {
    await fc.assert(
      fc.property(fc.oneof(anyBytes, nearlyText), fc.nat(20), fc.nat(20), (bytes, a, b) => {
        const reader = new Utf8Reader();
        const pieces = [bytes.subarray(0, a), bytes.subarray(a, a + b), bytes.subarray(a + b)];
        expect(pieces.map((piece) => reader.read(piece)).join('') + reader.end()).toBe(decodeUtf8(bytes));
      }),
    );
  });

  it('are shown to people as other programs show them', () => {
    expect(readable(decodeUtf8(Uint8Array.of(0x61, 0x80, 0x62)))).toBe('a\ufffdb');
    expect(readable('💀')).toBe('💀');
  });
});
