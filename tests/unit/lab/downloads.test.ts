import { afterEach, expect, it, vi } from 'vitest';
import { second } from '../../../src/emulator/sim/index.ts';
import { advanceTo, createLab, headerOf, topologyOf, type FromLab, type Lab } from '../../../src/lab/index.ts';
import { settleHolds } from '../../../src/lab/run/pace.ts';
import { Run } from '../../../src/lab/run/run.ts';

/* Labs whose code arrives late. This file has a process of its own, in which no part is loaded yet. */

const header = headerOf(topologyOf({ nodes: 1, managers: 1, swarm: true }), 'downloads');
const offline = (): Promise<never> => Promise.reject(new TypeError('Failed to fetch dynamically imported module'));

function outputOf(lab: Lab): () => string {
  let printed = '';
  lab.output.subscribe((told) => void (told.type === 'terminal.output' && (printed += told.data)));
  return () => printed;
}

afterEach(() => void vi.useRealTimers());

it('shows what its replay shows, although every download fails at first', async () => {
  const lab = createLab(header);
  const printed = outputOf(lab);
  let failures = 0;
  async function pass(): Promise<void> {
    for (const until = lab.now + 20 * second; lab.advance(until) === 'held'; failures++) {
      const [before, steps] = [lab.now, lab.cluster.clock.steps];
      for (const hold of lab.holds) vi.spyOn(hold, 'start').mockImplementationOnce(offline);
      await expect(settleHolds(lab)).rejects.toThrow('Failed to fetch');
      expect([lab.advance(until), lab.now, lab.cluster.clock.steps]).toEqual(['held', before, steps]);
      await settleHolds(lab);
    }
  }
  lab.input({ type: 'terminal.open', terminal: 't', host: 'swarm-manager', cols: 200, rows: 24 });
  await pass();
  for (const data of ['ech\t$((6*7))\r', 'docker service create -d --name web nginx\r', 'docker service ls\r']) {
    lab.input({ type: 'terminal.input', terminal: 't', data });
    await pass();
  }
  expect(failures).toBeGreaterThan(5);
  expect(printed()).toMatch(/42[^]*web +replicated +1\/1/);

  const replay = createLab(header);
  const replayed = outputOf(replay);
  replay.replay(lab.script().lines);
  await advanceTo(replay, lab.now);
  expect([replayed(), replay.digest()]).toEqual([printed(), lab.digest()]);
});

/** Runs a lab that needs a download at once. `clocks` are the delays and times that the page is told. */
function runWith(download: () => Promise<unknown>) {
  vi.useFakeTimers();
  const lab = createLab(header);
  lab.cluster.clock.hold({ start: download, resolve: () => undefined });
  const clocks: Extract<FromLab, { type: 'clock' }>[] = [];
  const run = new Run(
    lab,
    () => run.send((message) => void (message.type === 'clock' && clocks.push(message))),
    (_, error) => expect(error).toBeUndefined(),
  );
  return { run, told: () => [clocks.at(-1)?.download, (clocks.at(-1)?.now ?? header.start) - header.start] };
}

it('says that a download is slow, and loses no lab time to it', async () => {
  const { run, told } = runWith(() => new Promise((arrive) => setTimeout(arrive, 60_000)));
  await vi.advanceTimersByTimeAsync(300);
  expect(told()).toEqual([undefined, 0]);
  await vi.advanceTimersByTimeAsync(59_000);
  expect(told()).toEqual(['slow', 0]);
  await vi.advanceTimersByTimeAsync(1750);
  expect(told()).toEqual([undefined, expect.closeTo(second, -6)]);
  run.pace.dispose();
});

it('repeats a failed download until it succeeds, and then applies the inputs that have waited', async () => {
  const download = vi.fn<() => Promise<unknown>>(offline);
  const { run, told } = runWith(download);
  await vi.advanceTimersByTimeAsync(60_000);
  run.lab.input({ type: 'mark', name: 'typed meanwhile' });
  expect([...told(), run.lab.script().lines]).toEqual(['failing', 0, []]);
  download.mockResolvedValue(undefined);
  await vi.advanceTimersByTimeAsync(5000);
  expect([told()[0], run.lab.script().lines]).toMatchObject([undefined, [{ at: header.start }]]);
  run.pace.dispose();
});

it('stops trying once the lab is closed', async () => {
  const download = vi.fn<() => Promise<unknown>>(offline);
  const { run } = runWith(download);
  await vi.advanceTimersByTimeAsync(100);
  run.pace.dispose();
  await vi.advanceTimersByTimeAsync(60_000);
  expect([download.mock.calls.length, vi.getTimerCount()]).toEqual([1, 0]);
});
