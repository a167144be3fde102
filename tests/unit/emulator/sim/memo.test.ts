import { describe, expect, it, vi } from 'vitest';
import { memoized, Memos, onceEach } from '../../../../src/emulator/sim/index.ts';

const words = (text: string): string[] => text.split(' ');

describe('a memoized reader', () => {
  it('reads each text once', () => {
    const read = memoized(words);
    const first = read('a b');
    expect(read('a c')).toEqual(['a', 'c']);
    expect(read('a b')).toBe(first);
  });

  it('keeps neither many texts nor long ones', () => {
    const read = memoized(words);
    const first = read('a b');
    for (let i = 0; i < 200; i++) read(String(i));
    expect(read('a b')).not.toBe(first);
    const long = 'a '.repeat(10_000);
    expect(read(long)).not.toBe(read(long));
  });

  it('is kept apart from other readers of the same text', () => {
    const memos = new Memos();
    const first = memos.read(words, '1 2');
    expect(memos.read(Number.parseFloat, '1 2')).toBe(1);
    expect(memos.read(words, '1 2')).toBe(first);
  });
});

it('makes a value once for each object, however alike they are', () => {
  const make = vi.fn((object: object) => [object]);
  const of = onceEach(make);
  const one = {};
  expect(of(one)).toBe(of(one));
  of({});
  expect(make).toHaveBeenCalledTimes(2);
});
