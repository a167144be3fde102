import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { TypedRegExp } from '../../../../src/emulator/text/regex.ts';

const long = 'a'.repeat(60);

describe('TypedRegExp', () => {
  it.each([
    ['(a+)+$', `${long}b`],
    ['^(a|a)*$', `${long}b`],
    ['(a*)*c', long],
    ['^(([a-z])+.)+[A-Z]([a-z])+$', long],
    ['(x+x+)+y', 'x'.repeat(60)],
    ['^(?:[^]*a[^]*a[^]*a[^]*a[^]*a[^]*a)$', `${'a'.repeat(5_000)}b`],
  ])('ends for %s', (source, text) => {
    expect(new TypedRegExp(source).exec(text)).toBeNull();
  });

  it.each([
    ['(a|ab)(c|bcd)(d*)', '', 'xabcd'],
    ['(?:(\\w+)@)+(\\w+?)\\b', 'i', 'to A@b@cd ef'],
    ['(a{2,3}){2}', '', 'aaaaaaa'],
    ['\\b(?=\\w)(\\w\\d*)+\\b(?<=\\w)', '', ' a1b2 '],
    ['(?<!\\w)(?:(?:o|oo)+)(?!\\w)', 'g', 'foo oo'],
    ['(é|한)+', 'u', 'x한é한'],
    ['^(a|b)+$', 'm', 'c\nab\nc'],
    ['^([^]*a[^]*)+b$', '', 'a\nab'],
  ])('finds %s (%s) as JavaScript does', (source, flags, text) => {
    const expected = new RegExp(source, flags).exec(text);
    expect(expected).not.toBeNull();
    const found = new TypedRegExp(source, flags).exec(text);
    expect(found && [...found, found.index]).toEqual(expected && [...expected, expected.index]);
  });

  it('is replaced, split and matched like any other', () => {
    const regex = new TypedRegExp('(a|b)+', 'g');
    expect('xabyb'.replace(regex, '<$&>')).toBe('x<ab>y<b>');
    expect('xabyb'.split(new TypedRegExp('(?:a|b)+'))).toEqual(['x', 'y', '']);
    expect([...'xabyb'.matchAll(regex)].map(({ index }) => index)).toEqual([1, 4]);
  });

  it.each([
    ['b+', '', 'abbab'],
    ['b*', 'g', 'abba'],
    ['(a|b)*?', 'g', 'abc'],
    ['', 'gu', 'a🐳b'],
    ['^|$', 'gm', 'a\nb'],
  ])('replaces %s (%s) as JavaScript does', (source, flags, text) => {
    const replaced = new TypedRegExp(source, flags).replaceIn(text, ([whole]) => `<${whole}>`);
    expect(replaced).toBe(text.replace(new RegExp(source, flags), '<$&>'));
  });

  it('stops replacing as soon as the result is too long', () => {
    const regex = new TypedRegExp('a', 'g');
    expect(() => regex.replaceIn(long, () => 'b'.repeat(2 ** 23))).toThrow('more than 16 MiB');
    expect(regex.lastIndex).toBe(3);
  });

  it('agrees with JavaScript on random patterns', async () => {
    const { pattern } = fc.letrec<{ pattern: string }>((tie) => ({
      pattern: fc.oneof(
        { maxDepth: 4 },
        fc.constantFrom('a', 'b', '[ab]', '.', 'c'),
        fc.tuple(tie('pattern'), tie('pattern')).map(([a, b]) => a + b),
        fc.tuple(tie('pattern'), tie('pattern')).map(([a, b]) => `(?:${a}|${b})`),
        fc.tuple(tie('pattern'), fc.constantFrom('+', '?', '{2}', '{1,2}', '+?')).map(([a, q]) => `(?:${a})${q}`),
        tie('pattern').map((a) => `(?:${a}c)*`),
      ),
    }));
    await fc.assert(
      fc.property(pattern, fc.string({ unit: fc.constantFrom('a', 'b', 'c'), maxLength: 9 }), (source, text) => {
        const expected = new RegExp(source).exec(text);
        expect(new TypedRegExp(source).exec(text)?.[0]).toBe(expected?.[0]);
      }),
      { seed: 14, numRuns: 300 },
    );
  });
});

describe('backreferences beside nested repetitions', () => {
  it.each([
    ['^(\\w+ ?)+=\\1$', '', 'one two=two'],
    ['^(\\w+ ?)+=\\1$', '', 'one two=three'],
    ['(a+)+b\\1', '', 'xaaaabaa'],
    ['(ab|cd)+-\\1', 'i', 'abCD-cd'],
    ['(x)?(a+)+\\1b', '', 'aaab'],
  ])('%s with flags "%s" finds in %s what RegExp finds', (source, flags, text) => {
    const found = (pattern: RegExp) => pattern.exec(text)?.slice();
    expect(found(new TypedRegExp(source, flags))).toEqual(found(new RegExp(source, flags)));
  });

  it('end on a line that would take RegExp years, and give up on one that is far longer', { tags: 'slow' }, () => {
    const pattern = new TypedRegExp('(a+)+\\1b');
    expect(pattern.test('a'.repeat(60))).toBe(false);
    expect(() => pattern.test('a'.repeat(5000))).toThrow('stopped by Swarmbox');
  });
});
