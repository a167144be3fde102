import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { Pattern, PatternError } from '../../../../../src/emulator/images/prometheus/re2.ts';

it.each([
  ['a|b', 'a', 'ab'],
  ['a.b', 'a\nb', 'ab'],
  ['(?-s)a.b', 'a-b', 'a\nb'],
  ['a(?i)b|c', 'C', 'Ab'],
  ['(?i:[a-c])d', 'Bd', 'BD'],
  ['(?i)[^a]', 'b', 'A'],
  ['[[:^alpha:]x]+', '1x', 'y'],
  ['[]a-]+', ']-a', 'b'],
  ['[\\D1]', '1', '2'],
  ['\\pL\\p{Greek}\\PL', '한α1', '한a1'],
  ['\\Qa.\\E+', 'a..', 'ab'],
  ['\\Aa\\z', 'a', 'Aaz'],
  ['(?m)a$\\n^b', 'a\nb', 'ab'],
  ['a{,2}\\-\\x41\\101', 'a{,2}-AA', 'a-AA'],
  ['(a+)+b', 'aab', 'a'.repeat(60)],
])('%s', (source, matching, other) => {
  const pattern = new Pattern(source);
  expect([pattern.test(matching), pattern.test(other)]).toEqual([true, false]);
});

it('expands groups by number and by name', () => {
  expect(new Pattern('(?U)(?<first>a+)(a*)').expand('${first}-$2-$1x-$9', 'aaa')).toBe('a-aa--');
});

/** The messages are those of Go's regexp package. */
it.each([
  ['(a', 'missing closing ): `(a`'],
  ['a)', 'unexpected ): `a)`'],
  ['a[b', 'missing closing ]: `[b`'],
  ['*a', 'missing argument to repetition operator: `*`'],
  ['a**', 'invalid nested repetition operator: `**`'],
  ['a{1001}', 'invalid repeat count: `{1001}`'],
  ['(a)\\1', 'invalid escape sequence: `\\1`'],
  ['(?!a)', 'invalid or unsupported Perl syntax: `(?!`'],
  ['[z-a]', 'invalid character class range: `z-a`'],
  ['[[:word2:]]', 'invalid character class range: `[:word2:]`'],
])('%s is invalid', (source, why) => {
  expect(() => Pattern.asWritten(source)).toThrow(`error parsing regexp: ${why}`);
});

it('agrees with JavaScript on the syntax that both have', async () => {
  const piece = fc.constantFrom(...'a b . | ( ) (?: * + ? {2} [ab] [^a] \\d \\W \\b ^ $'.split(' '));
  await fc.assert(
    fc.property(fc.array(piece, { maxLength: 6 }), fc.stringMatching(/^[ab1 ]{0,3}$/), (pieces, text) => {
      const source = pieces.join('');
      try {
        expect(Pattern.asWritten(source).test(text)).toBe(new RegExp(`^(?:${source})$`, 's').test(text));
      } catch (error) {
        // RE2 allows some patterns that JavaScript refuses, such as `^*`.
        if (!(error instanceof PatternError) && !(error instanceof SyntaxError)) throw error;
      }
    }),
    { seed: 31, numRuns: 500 },
  );
});
