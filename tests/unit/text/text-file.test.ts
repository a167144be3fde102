import { expect, it } from 'vitest';
import { textOfFile } from '../../../src/text/text-file.ts';

const bytes = (text: string): Uint8Array => Uint8Array.from(text, (c) => c.charCodeAt(0));

it.each([
  ['UTF-8', new TextEncoder().encode('이름: 값\n'), '이름: 값\n'],
  ['UTF-8 with a byte-order mark', bytes('\xef\xbb\xbfa'), 'a'],
  ['UTF-16', bytes('\xff\xfea\0\x74\xc7'), 'a이'],
  ['UTF-16, the other way round', bytes('\xfe\xff\0a\xc7\x74'), 'a이'],
])('reads %s', (_, file, text) => {
  expect(textOfFile(file)).toBe(text);
});

it.each([
  ['EUC-KR', '\xc0\xcc\xb8\xa7\xc0\xba \xb0\xaa'],
  ['Windows-1252', 'caf\xe9'],
  ['UTF-16 without a byte-order mark', 'i\0m\0a\0g\0e\0'],
  ['a picture', '\x89PNG\r\n\x1a\n\0\0\0\rIHDR\0\0'],
])('refuses %s with the same advice', (_, text) => {
  expect(() => textOfFile(bytes(text))).toThrow('Save it as UTF-8');
});
