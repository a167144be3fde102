import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parseJson } from '../../../src/validation/json.ts';

const documents = fc
  .tuple(fc.dictionary(fc.string(), fc.jsonValue({ maxDepth: 2 })), fc.constantFrom(0, 2))
  .map(([value, indent]) => JSON.stringify(value, null, indent));

test('a byte order mark and Windows line endings change nothing', async () => {
  await fc.assert(
    fc.property(documents, (text) => {
      expect(parseJson(`\ufeff${text.replaceAll('\n', '\r\n')}`)).toEqual({ value: JSON.parse(text) as unknown });
    }),
  );
});

test('whatever JSON.parse refuses has a position, which is never past the end of the text', async () => {
  const slip = fc.constantFrom('', ',', '"', "'", '“', '\\', '\n', '\t', '\u00a0', '\u3000', '//', '}', ']', '한', '0');
  await fc.assert(
    fc.property(documents, fc.nat(), slip, (text, offset, typed) => {
      const at = offset % text.length;
      const edited = text.slice(0, at) + typed + text.slice(at + 1);
      const result = parseJson(edited);
      fc.pre('mistake' in result);
      const { line, column } = result.mistake.position ?? { line: Infinity, column: Infinity };
      expect(column - 1).toBeLessThanOrEqual(edited.split('\n')[line - 1]?.length ?? -1);
    }),
    { numRuns: 500 },
  );
});
