import { expect, it } from 'vitest';
import { textOfFile, unicodeEncoding } from '../../../src/text/text-file.ts';

const bytes = (text: string): Uint8Array => Uint8Array.from(text, (c) => c.charCodeAt(0));

it.each([
  ['UTF-8', new TextEncoder().encode('이름: 값\n'), '이름: 값\n'],
  ['UTF-16', bytes('\xff\xfea\0\x74\xc7'), 'a이'],
  ['UTF-16, the other way round', bytes('\xfe\xff\0a\xc7\x74'), 'a이'],
])('reads %s', (_, file, text) => {
  expect(textOfFile(file)).toBe(text);
});

it.each([
  // "이름은 값", "привет", "プログラム" and "café" in the usual encodings of their languages.
  ['EUC-KR', '\xc0\xcc\xb8\xa7\xc0\xba \xb0\xaa'],
  ['Windows-1251', '\xef\xf0\xe8\xe2\xe5\xf2'],
  ['Shift JIS', '\x83v\x83\x8d\x83O\x83\x89\x83\x80'],
  ['Windows-1252', 'caf\xe9'],
  // "服务器的配置文件", "Настройки сервера", "設定ファイル" and "서비스 설정 파일".
  ['GBK', '\xb7\xfe\xce\xf1\xc6\xf7\xb5\xc4\xc5\xe4\xd6\xc3\xce\xc4\xbc\xfe'],
  ['Windows-1251', '\xcd\xe0\xf1\xf2\xf0\xee\xe9\xea\xe8 \xf1\xe5\xf0\xe2\xe5\xf0\xe0'],
  ['Shift JIS', '\x90\xdd\x92\xe8\x83t\x83@\x83C\x83\x8b'],
  ['EUC-KR', '\xbc\xad\xba\xf1\xbd\xba \xbc\xb3\xc1\xa4 \xc6\xc4\xc0\xcf'],
])('names %s', (encoding, text) => {
  expect(() => textOfFile(bytes(text))).toThrow(`This file is saved in ${encoding}. Save it as UTF-8.`);
});

it('distinguishes UTF-16 without a byte order mark from a file that is not text', () => {
  expect(() => textOfFile(bytes('i\0m\0a\0g\0e\0'))).toThrow('saved in UTF-16 without a byte-order mark');
  expect(() => textOfFile(bytes('\x89PNG\r\n\x1a\n\0\0\0\rIHDR\0\0'))).toThrow('This file is not text.');
});

it.each([
  ['utf-16le', 'a\0'.repeat(1500) + 'a' + 'a\0'.repeat(3000)],
  ['utf-16be', '\0a\0b'],
  ['utf-16le', '\xff\xfe\x74\xc7'],
  ['utf-8', `text${'\0'.repeat(500)}`],
  ['utf-8', ''],
])('recognizes %s by the start of a file, even if that is damaged', (encoding, text) => {
  expect(unicodeEncoding(bytes(text))).toBe(encoding);
});
