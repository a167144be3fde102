import { expect, test } from 'vitest';
import { incidentIn } from '../../../../src/features/on-call/ui/state/incident-address.ts';

test.each([
  '#incident=1-medium-4127',
  '#Incident=1-MEDIUM-4127',
  '#incident%3D1-medium-4127',
  '#incident=1-medium-4127).',
  '#incident=1-medium-4127%20',
  '#incident=1-medium-4127&utm_source=chat',
])('%s opens the incident', (hash) => {
  expect(incidentIn(hash)).toEqual({ version: 1, difficulty: 'medium', seed: 4127 });
});

test.each(['', '#', '#text', '#shift=1'])('%j names no incident', (hash) => {
  expect(incidentIn(hash)).toBeUndefined();
});

test('a bad link says what it contains', () => {
  expect(incidentIn('#incident=1-medi')).toEqual({ problem: 'malformed', text: '1-medi' });
  expect(incidentIn('#incident=')).toEqual({ problem: 'malformed', text: '…' });
  expect(incidentIn('#incident=%E0%A4%A')).toMatchObject({ problem: 'malformed' });
  expect(incidentIn(`#incident=${'x'.repeat(500)}`)).toMatchObject({ text: `${'x'.repeat(40)}…` });
  expect(incidentIn('#incident=99-easy-1')).toEqual({ problem: 'newer', text: '99-easy-1' });
});
