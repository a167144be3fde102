import { describe, expect, test } from 'vitest';
import { nextPhase, type Phase, type PhaseEvent } from '../../../src/client/phase.ts';

const phases = {
  opening: { is: 'opening' },
  preparing: { is: 'preparing' },
  restoring: { is: 'replaying', until: 10, end: undefined },
  seeking: { is: 'replaying', until: 10, end: 20 },
  live: { is: 'live' },
  past: { is: 'past', end: 20 },
  crashed: { is: 'failed', failure: { kind: 'crash', message: 'broken' } },
  'not loaded': { is: 'failed', failure: { kind: 'not-loaded' } },
  closed: { is: 'closed' },
} as const satisfies Record<string, Phase>;

type Name = keyof typeof phases;
type Changes = Partial<Record<Name, Name>>;

const names = Object.keys(phases) as Name[];

/** Every phase but `closed` and the exceptions leads to one phase. */
const allTo = (to: Name, ...exceptions: Name[]): Changes =>
  Object.fromEntries(names.filter((name) => ![...exceptions, 'closed'].includes(name)).map((name) => [name, to]));

/** Each event with the phases that it changes. */
const table: [PhaseEvent, Changes][] = [
  [{ type: 'prepare' }, allTo('preparing')],
  [{ type: 'prepared' }, { preparing: 'live' }],
  [{ type: 'replay', until: 10, end: undefined }, allTo('restoring')],
  [{ type: 'replay', until: 10, end: 20 }, allTo('seeking')],
  [{ type: 'tick', now: 9, hasPlayedAll: true }, {}],
  [
    { type: 'tick', now: 10, hasPlayedAll: true },
    { restoring: 'live', seeking: 'past' },
  ],
  [
    { type: 'tick', now: 20, hasPlayedAll: false },
    { restoring: 'live', seeking: 'past' },
  ],
  [
    { type: 'tick', now: 20, hasPlayedAll: true },
    { restoring: 'live', seeking: 'past', past: 'live' },
  ],
  [{ type: 'branch' }, { past: 'live' }],
  [{ type: 'fail', failure: { kind: 'not-loaded' } }, allTo('not loaded', 'crashed', 'not loaded')],
  [{ type: 'close' }, allTo('closed')],
];

describe('nextPhase', () => {
  test.each(table)('%j changes only the listed phases', (event, changes) => {
    for (const name of names) {
      const [after, expected] = [nextPhase(phases[name], event), changes[name]];
      if (expected) expect(after, name).toEqual(phases[expected]);
      else expect(after, name).toBe(phases[name]);
    }
  });
});
