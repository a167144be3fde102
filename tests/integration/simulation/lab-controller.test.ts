// @module-tag slow
import { beforeAll, expect, test, vi } from 'vitest';
import { advanceTo, createLab, runCommand } from '../../../src/lab/index.ts';
import { header } from './lesson.ts';
import { Simulation } from './simulation.ts';
import { situations } from './situations.ts';

/*
 * Random orders of events around a lab. `SEED=n` repeats one order, and `ORDERS=n` runs the first n. Most orders use
 * model hosts; `HOSTS=real` gives all of them the emulator's own, which is several times slower.
 */

const defaultOrders = 160;
const { SEED, ORDERS = defaultOrders, HOSTS } = process.env;
const firstSeeds = (count: number): number[] => Array.from({ length: count }, (_, i) => i + 1);
const seeds = SEED === undefined ? firstSeeds(Number(ORDERS)) : [Number(SEED)];
const hasRealHosts = (seed: number): boolean => HOSTS === 'real' || (seed > defaultOrders && seed % 10 === 0);

// An import takes real time, which would make an order unrepeatable. So the emulator loads all that it needs first.
beforeAll(async () => {
  if (!seeds.some(hasRealHosts)) return;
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

/** Runs an order, fails if it breaks an invariant, and returns the situations that it has reached. */
async function simulate(seed: number): Promise<string[]> {
  vi.useFakeTimers({
    now: Date.UTC(2026, 10, 2),
    toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'Date', 'performance'],
  });
  const simulation = new Simulation(seed, hasRealHosts(seed));
  const violations = await simulation.run().catch((error: unknown) => [(error as Error).stack]);
  vi.clearAllTimers();
  vi.useRealTimers();
  const variables = `SEED=${seed}${HOSTS === undefined ? '' : ` HOSTS=${HOSTS}`}`;
  const report = [violations[0], ...simulation.events, `Repeat with: ${variables} npm test -- simulation`];
  expect(violations, `${report.join('\n')}\n`).toEqual([]);
  return [...simulation.reached];
}

const reachedBy = new Map<number, string[]>();

test.each(seeds)('the invariants hold with seed %i', async (seed) => {
  reachedBy.set(seed, await simulate(seed));
});

if (seeds.length >= defaultOrders)
  test('the default seeds reach every rare situation at least twice', async () => {
    const reached: string[] = [];
    for (const seed of firstSeeds(defaultOrders)) reached.push(...(reachedBy.get(seed) ?? (await simulate(seed))));
    expect(situations.filter((situation) => reached.indexOf(situation) === reached.lastIndexOf(situation))).toEqual([]);
  });
