import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { minute, second } from '../../../../src/emulator/sim/index.ts';
import { parseTimestamp } from '../../../../src/emulator/text/timestamp.ts';

/* Recording 172 has the errors. */

const now = Date.parse('2026-11-02T09:00:00Z') * 1000;
const dates = fc.date({ min: new Date('1971-01-01'), max: new Date('2100-01-01'), noInvalidDate: true });

test('a date means the same as in JavaScript, at every precision and with any zone', async () => {
  const lengths = fc.constantFrom(10, 13, 16, 19, 23);
  await fc.assert(
    fc.property(dates, lengths, fc.constantFrom('', 'Z', '+09:00', '-03:30'), (date, length, zone) => {
      const typed = date.toISOString().slice(0, length);
      const complete = typed + '0000-00-00T00:00:00.000'.slice(length) + (zone || 'Z');
      expect(parseTimestamp(typed + zone, now)).toBe(Date.parse(complete) * 1000);
    }),
  );
});

test('a date with a slip is read, or refused with a message that quotes it', async () => {
  await fc.assert(
    fc.property(dates, fc.nat(23), fc.constantFrom('', ' ', '-', ':', '9', '/', '년'), (date, at, slip) => {
      const iso = date.toISOString();
      const typed = iso.slice(0, at) + slip + iso.slice(at + 1);
      const read = (): string => {
        try {
          return Number.isInteger(parseTimestamp(typed, now)) ? `"${typed}"` : 'not a time';
        } catch (error) {
          return (error as Error).message;
        }
      };
      expect(read()).toContain(`"${typed}"`);
    }),
  );
});

test.each([
  ['1h30m', now - 90 * minute],
  ['.5s', now - second / 2],
  ['-5m', now + 5 * minute],
  ['1577872800.5', 1_577_872_800_500_000],
])('%s is a span or a number of seconds', (typed, expected) => {
  expect(parseTimestamp(typed, now)).toBe(expected);
});
