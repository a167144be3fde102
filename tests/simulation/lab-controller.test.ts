import { afterEach, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { advanceTo, createLab, runCommand } from '../../src/lab/index.ts';
import { header } from './lesson.ts';
import { Simulation } from './simulation.ts';

/* Random orders of events around a lab. `SEED=n` repeats one order, and `ORDERS=n` runs the first n. */

const { SEED, ORDERS = '250' } = process.env;
const seeds = SEED === undefined ? Array.from({ length: Number(ORDERS) }, (_, i) => i + 1) : [Number(SEED)];

// An import takes real time, which would make an order unrepeatable. So the emulator loads all that it needs first.
beforeAll(async () => {
  const lab = createLab(header);
  const wait = (): Promise<void> => advanceTo(lab, lab.now + 30_000_000);
  lab.input({ type: 'terminal.open', terminal: 'a', host: 'left', cols: 80, rows: 24 });
  await wait();
  lab.input({ type: 'terminal.input', terminal: 'a', data: '\x15docker volume create one #1\r#2\r' });
  await runCommand(lab, 'left', 'sleep 1; docker volume create two');
  lab.input({ type: 'clock', host: 'left', skew: 1 });
  for (const on of [false, true]) {
    lab.input({ type: 'power', host: 'left', on });
    await wait();
  }
});

beforeEach(() => {
  vi.useFakeTimers({
    now: Date.UTC(2026, 10, 2),
    toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'Date', 'performance'],
  });
});

afterEach(() => {
  vi.clearAllTimers();
  vi.useRealTimers();
});

test.each(seeds)('the invariants hold with seed %i', async (seed) => {
  const simulation = new Simulation(seed);
  const violations = await simulation.run().catch((error: unknown) => [(error as Error).stack]);
  const report = [violations[0], ...simulation.events, `Repeat with: SEED=${seed} npx vitest run --project simulation`];
  expect(violations, `${report.join('\n')}\n`).toEqual([]);
});
