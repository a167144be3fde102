import { expect, test } from 'vitest';
import { parseYaml } from '../../../../src/emulator/text/yaml/decode.ts';
import { printYaml } from '../../../../src/emulator/text/yaml/print.ts';

/* The printed forms are those of `docker stack config` in client 28.2.2. */

test.each([
  ['a\u2028b', "'a\u2028  b'"],
  ['a\u2029b', "'a\u2029  b'"],
  ['a\u0085b', '"a\\Nb"'],
  ['a\rb', '"a\\rb"'],
])('a key with any kind of line break gets a question mark: %j', (key, printed) => {
  const text = printYaml({ [key]: 'v' });
  expect(text).toBe(`? ${printed}\n: v\n`);
  expect(parseYaml(text)).toEqual({ [key]: 'v' });
});
