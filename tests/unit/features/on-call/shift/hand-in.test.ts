// @module-tag slow
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  readShiftFile,
  writeShiftHandIn,
  type Section,
  type ShiftHandIn,
} from '../../../../../src/features/on-call/model/shift/hand-in.ts';

const sections: fc.Arbitrary<Section> = fc.oneof(
  fc.record({ claim: fc.constantFrom('resolved', 'gaveUp'), lab: fc.stringMatching(/^1[\w-]{20,200}$/) }),
  fc.record({ claim: fc.constantFrom('unfinished', 'tooLarge'), lab: fc.constant('') }),
);
const handIns: fc.Arbitrary<ShiftHandIn> = fc
  .tuple(
    fc.constantFrom('Ada', '김민준', '', 'Shift: 1-easy-2-9', 'Incident 1 of shift 1-hard-2-9: resolved'),
    fc.array(sections, { minLength: 2, maxLength: 6 }),
    fc.integer({ min: 1, max: 999_999 }),
  )
  .map(([name, all, seed]) => ({
    name,
    shift: { version: 1, level: 'mixed', length: all.length, seed },
    sections: all,
  }));

const read = (text: string) => readShiftFile(Buffer.from(text));

/** Where the section for an incident begins and ends in a file. */
function rangeOf(text: string, index: number): [number, number] {
  const start = text.indexOf(`\nIncident ${index + 1} of`) + 1;
  const end = text.indexOf('\n\n', start);
  return [start, end < 0 ? text.length - 1 : end];
}

describe("a shift's hand-in file", () => {
  const savedAs: Record<string, (text: string) => Uint8Array> = {
    'as written': (text) => Buffer.from(text),
    'with a BOM and CRLF': (text) => Buffer.from(`\ufeff${text.replaceAll('\n', '\r\n')}`),
    'as UTF-16': (text) => Buffer.from(`\ufeff${text.replaceAll('\n', '\r\n')}`, 'utf16le'),
    'as big-endian UTF-16': (text) => Buffer.from(`\ufeff${text}`, 'utf16le').swap16(),
    'with long lines wrapped and spaces at their ends': (text) =>
      Buffer.from(
        text
          .replaceAll(/[\w-]{76}/g, '$&\n')
          .replaceAll(/\n\n+/g, '\n\n')
          .replaceAll('\n', ' \n'),
      ),
  };
  it.each(Object.entries(savedAs))('is read back %s', (_, save) =>
    fc.assert(
      fc.property(handIns, (handIn) => {
        expect(readShiftFile(save(writeShiftHandIn(handIn)))).toEqual(handIn);
      }),
    ),
  );

  it('keeps every section before the point where it was cut off', () =>
    fc.assert(
      fc.property(handIns, fc.nat(), (handIn, n) => {
        const text = writeShiftHandIn(handIn);
        const cut = n % text.length;
        for (const [i, section] of handIn.sections.entries())
          if (rangeOf(text, i)[1] <= cut)
            expect((read(text.slice(0, cut)) as ShiftHandIn).sections[i]).toEqual(section);
      }),
      { numRuns: 1000 },
    ));

  it('keeps the other sections when one is damaged', () =>
    fc.assert(
      fc.property(handIns, fc.nat(), fc.nat(), fc.nat(), fc.string({ unit: 'binary' }), (handIn, a, b, c, junk) => {
        const text = writeShiftHandIn(handIn);
        const index = a % handIn.sections.length;
        const [start, end] = rangeOf(text, index);
        const from = start + (b % (end - start));
        const found = read(text.slice(0, from) + junk + text.slice(Math.min(end, from + (c % 50)))) as ShiftHandIn;
        expect(found.shift).toEqual(handIn.shift);
        expect(found.sections.toSpliced(index, 1)).toEqual(handIn.sections.toSpliced(index, 1));
      }),
      { numRuns: 1000 },
    ));

  it('keeps all sections when its beginning is lost or has invalid bytes', () =>
    fc.assert(
      fc.property(handIns, fc.uint8Array({ maxLength: 10 }), (handIn, junk) => {
        const text = writeShiftHandIn(handIn);
        const bytes = Buffer.concat([junk, Buffer.from(text.slice(rangeOf(text, 0)[0] - 1))]);
        expect(readShiftFile(bytes)).toEqual({ ...handIn, name: '' });
      }),
    ));

  it('is told apart from other files', async () => {
    await fc.assert(fc.property(fc.uint8Array({ maxLength: 500 }), (bytes) => readShiftFile(bytes) === undefined));
    expect(read('Swarmbox hand-in 1\nName: Ada\nLesson: jobs\n\n1abc')).toBeUndefined();
    expect(read('Swarmbox shift 1\nName: A')).toBe('damaged');
    expect(read('Swarmbox shift 2\nShift: 1-easy-2-9\n')).toBe('newer');
    expect(read('Swarmbox shift 1\nShift: 99-easy-2-9\n')).toBe('newer');
  });
});
