import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { maxSeed } from '../../../../../src/features/on-call/model/id.ts';
import { planIncident } from '../../../../../src/features/on-call/model/plan.ts';
import { formatShiftId, parseShiftId, shiftLevels } from '../../../../../src/features/on-call/model/shift/id.ts';
import { incidentsOf } from '../../../../../src/features/on-call/model/shift/incidents.ts';

const shifts = fc.record({
  version: fc.constant(1),
  level: fc.constantFrom(...shiftLevels),
  length: fc.integer({ min: 2, max: 6 }),
  seed: fc.integer({ min: 1, max: maxSeed }),
});

describe("a shift's ID", () => {
  it('is read back, even from a link in a sentence', () =>
    fc.assert(
      fc.property(shifts, fc.constantFrom('', '.', ').', ' \r\n'), (shift, after) => {
        expect(parseShiftId(` ${formatShiftId(shift).toUpperCase()}${after}`)).toEqual(shift);
      }),
    ));

  it.each(['', '4127', '1-medium-4127', '1-medium-1-5', '1-medium-7-5', '1-tough-3-5', '1-easy-3-0', '0-easy-3-5'])(
    'is malformed if it reads %j',
    (text) => expect(parseShiftId(text)).toBe('malformed'),
  );

  it('may come from a newer release', () => expect(parseShiftId('99-easy-3-5')).toBe('newer'));
});

describe("a shift's incidents", () => {
  it('are the same every time, and have different causes', { tags: 'slow' }, () =>
    fc.assert(
      fc.property(shifts, (shift) => {
        const incidents = incidentsOf(shift);
        expect(incidents).toHaveLength(shift.length);
        expect(incidentsOf({ ...shift })).toEqual(incidents);
        const causes = incidents.flatMap((id) => planIncident(id).causes.map((cause) => cause.id));
        expect([...new Set(causes)]).toEqual(causes);
      }),
      { numRuns: 30 },
    ),
  );

  it('get harder in a mixed shift', () => {
    const incidents = incidentsOf({ version: 1, level: 'mixed', length: 3, seed: 7 });
    expect(incidents.map(({ difficulty }) => difficulty)).toEqual(['easy', 'medium', 'hard']);
  });
});
