import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { parseToml, TomlError } from '../../../../src/emulator/text/toml.ts';

it('parses tables, arrays of tables, inline tables and strings', () => {
  const text = `# comment
[entryPoints.web]
  address = ":80" # the port
  trusted = [
    '10.0.0.0/8', "a\\tb",
  ]
[[tls.certificates]]
  certFile = "a"
[[tls.certificates]]
  "key.file" = { path = """
b""", size = 2, on.disk = true }
`;
  expect(parseToml(text)).toEqual({
    entryPoints: { web: { address: ':80', trusted: ['10.0.0.0/8', 'a\tb'] } },
    tls: { certificates: [{ certFile: 'a' }, { 'key.file': { path: 'b', size: '2', on: { disk: 'true' } } }] },
  });
});

it('names the line of an error', () => {
  expect(() => parseToml('a = 1\na = 2')).toThrow("toml: line 2: Key 'a' has already been defined.");
});

it('reads back any keys and strings', async () => {
  await fc.assert(
    fc.property(fc.dictionary(fc.string(), fc.array(fc.string())), (table) => {
      const text = Object.entries(table).map(([key, value]) => `${JSON.stringify(key)} = ${JSON.stringify(value)}\n`);
      expect(Object.entries(parseToml(text.join('')))).toEqual(Object.entries(table));
    }),
    { seed: 1, numRuns: 100 },
  );
});

it('throws nothing but TomlError', async () => {
  const piece = fc.constantFrom('[', ']', '[[a]]', 'a', '.', '=', '"', "'", '1', '{', '}', ',', '\n', '#', '\\', ' ');
  await fc.assert(
    fc.property(fc.array(piece), (pieces) => {
      try {
        parseToml(pieces.join(''));
      } catch (error) {
        expect(error).toBeInstanceOf(TomlError);
      }
    }),
    { seed: 1, numRuns: 300 },
  );
});
