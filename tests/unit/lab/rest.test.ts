import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { minute, second } from '../../../src/emulator/sim/index.ts';
import { advanceTo, createLab, headerOf, runCommand, type FromLab, type Lab } from '../../../src/lab/index.ts';
import { openLocalLab } from '../../../src/lab/run/local-port.ts';
import { Quiet } from '../../../src/lab/run/quiet.ts';
import { starts } from '../../../src/lessons/model/starts.ts';

const host = 'swarm-manager';

/** Lets time pass until the lab is quiet, for at most 20 minutes. */
async function secondsUntilQuiet(lab: Lab, quiet: Quiet): Promise<number> {
  const began = lab.now;
  // A page asks after every event too, as between two of a loop's sleeps.
  while (!quiet.isQuiet() && lab.now < began + 20 * minute)
    await advanceTo(lab, Math.min(lab.cluster.clock.next() ?? Infinity, lab.now + second));
  return (lab.now - began) / second;
}

async function quietAfter(command: string): Promise<{ lab: Lab; quiet: Quiet; seconds: number }> {
  const lab = createLab(headerOf(starts.S3, 'rest'));
  const quiet = new Quiet(lab);
  expect(await runCommand(lab, host, command)).toMatchObject({ exit: 0 });
  return { lab, quiet, seconds: await secondsUntilQuiet(lab, quiet) };
}

const containerOf = (lab: Lab) => Object.values(lab.view().containers)[0]!;

test('a swarm with running services is quiet within a quarter of a minute', async () => {
  expect((await quietAfter('docker service create --replicas 3 -p 80:80 nginx')).seconds).toBeLessThanOrEqual(15);
});

test('a container gets to the end of its sleep, unless that is hours away', async () => {
  expect(containerOf((await quietAfter('docker run -d alpine sleep 300')).lab).state).toBe('exited');
  expect((await quietAfter('docker run -d alpine sleep 1d')).seconds).toBeLessThanOrEqual(15);
});

test.each([
  `alpine sh -c 'for i in 1 2 3 4 5 6; do sleep 5; done; exit 1'`,
  `alpine sh -c 'while true; do sleep 5; test "$SECONDS" -gt 30 && break; done'`,
  `alpine sh -ec 'while true; do sleep 5; i=$((i + 1)); test $i -lt 6; done'`,
  `alpine sh -c 'check() { test "$SECONDS" -gt 30 && exit; }; while :; do sleep 5; check; done'`,
  `alpine sh -ec 'while true; do sleep 5; echo >> /count; test $(wc -l < /count) -lt 6; done'`,
  `python python -c 'import time\nfor i in range(6): time.sleep(5)'`,
  'alpine ping -c 30 127.0.0.1',
  'curlimages/curl --retry 5 --retry-connrefused 127.0.0.1:1',
])('a loop gets to its end: %s', async (program) => {
  expect(containerOf((await quietAfter(`docker run -d ${program}`)).lab).state).toBe('exited');
});

test.each([
  'while sleep 60; do ROUND; done',
  'while true; do sleep 60; ROUND; done',
  'until false; do sleep 60; ROUND; done',
])('an endless loop gets one round, after which it is routine: %s', async (loop) => {
  const script = loop.replace('ROUND', 'touch /logs/$SECONDS');
  const { lab, seconds } = await quietAfter(`docker run -d -v logs:/logs alpine sh -c '${script}'`);
  expect(lab.view().hosts[host]!.volumeFiles).toEqual({ 'logs/60': '' });
  expect(seconds).toBeLessThan(70);
});

test('a service that keeps crashing is routine after a minute or so, and again after each command', async () => {
  const { lab, quiet, seconds } = await quietAfter('docker service create -d --replicas 3 alpine false');
  expect(seconds).toBeLessThan(90);
  await runCommand(lab, host, 'docker run -d --name late alpine sleep 200');
  expect(await secondsUntilQuiet(lab, quiet)).toBeLessThan(210);
  expect(Object.values(lab.view().containers).find(({ name }) => name === 'late')).toMatchObject({ state: 'exited' });
});

test('so is a container that keeps restarting', async () => {
  expect((await quietAfter('docker run -d --restart always alpine false')).seconds).toBeLessThan(300);
});

test('a service gets to use up its attempts', async () => {
  const { lab } = await quietAfter('docker service create -d --restart-max-attempts 10 alpine false');
  expect(Object.values(lab.view().swarm!.tasks).filter(({ state }) => state !== 'failed')).toEqual([]);
});

test('a health check counts all of its failures', async () => {
  const { lab } = await quietAfter('docker run -d --health-cmd false nginx');
  expect(containerOf(lab).health).toBe('unhealthy');
});

test('a health check that hangs gets to its time limit, but healthy ones are routine', async () => {
  const check = '--health-interval 20s --health-cmd "test ! -e /stuck || sleep 1d"';
  const { lab } = await quietAfter(`docker run -d --name app ${check} nginx; sleep 21; docker exec app touch /stuck`);
  expect(containerOf(lab).health).toBe('unhealthy');
  const healthy = await quietAfter('docker service create --replicas 9 --health-interval 1s --health-cmd true nginx');
  expect(healthy.seconds).toBeLessThanOrEqual(15);
});

test('an alert that is pending gets to fire', { tags: 'slow' }, async () => {
  const files = `mkdir p && echo '{global: {evaluation_interval: 5s}, rule_files: [rules.yml]}' > p/prometheus.yml
    echo '{groups: [{name: all, rules: [{alert: Always, expr: vector(1), for: 2m}]}]}' > p/rules.yml`;
  const { lab } = await quietAfter(`${files}; docker run -d -p 9090:9090 -v /root/p:/etc/prometheus prom/prometheus`);
  expect((await runCommand(lab, host, 'curl -s 127.0.0.1:9090/api/v1/alerts')).stdout).toContain('"firing"');
});

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] }));
afterEach(() => void vi.useRealTimers());

/** A page's lab that may rest. `wait` lets real seconds pass, and returns the latest report of its clock. */
function restingLab() {
  const port = openLocalLab();
  onTestFinished(() => port.close());
  const header = headerOf(starts.S3, 'rest');
  let clock: Extract<FromLab, { type: 'clock' }>;
  port.listen((message) => message.type === 'clock' && (clock = message));
  port.post({ type: 'create', header });
  port.post({ type: 'rest', isAllowed: true });
  const wait = async (seconds: number) => {
    await vi.advanceTimersByTimeAsync(1000);
    await vi.dynamicImportSettled();
    await vi.advanceTimersByTimeAsync((seconds - 1) * 1000);
    return { seconds: Math.round((clock.now - header.start) / second), isResting: clock.isResting ?? false };
  };
  return { port, header, wait };
}

test("a resting clock goes on where it stopped, at the next input or when it's told to", async () => {
  const { port, wait } = restingLab();
  expect(await wait(3600)).toEqual({ seconds: 12, isResting: true });
  port.post({ type: 'input', input: { type: 'mark', name: 'here' } });
  expect(await wait(3)).toEqual({ seconds: 15, isResting: false });
  expect(await wait(3600)).toEqual({ seconds: 22, isResting: true });
  port.post({ type: 'rest', isAllowed: false });
  expect(await wait(60)).toEqual({ seconds: 82, isResting: false });
});

test("a clock that is paused or sped up doesn't rest", async () => {
  const { port, wait } = restingLab();
  port.post({ type: 'rate', rate: 10 });
  expect(await wait(6)).toMatchObject({ seconds: expect.closeTo(60, -1), isResting: false });
  port.post({ type: 'rate', rate: 0 });
  expect(await wait(60)).toMatchObject({ isResting: false });
});

test('a replay plays through the pauses in its script', async () => {
  const { port, header, wait } = restingLab();
  const lines = [{ at: header.start + minute, seq: 0, input: { type: 'mark', name: 'late' } } as const];
  port.post({ type: 'replay', script: { header, lines }, until: header.start, goesOn: true });
  port.post({ type: 'rest', isAllowed: true });
  expect(await wait(600)).toEqual({ seconds: 70, isResting: true });
});

test.each(['sleep 1d', 'sleep 1d &'])('%s in a terminal keeps the clock running for an hour', async (command) => {
  const lab = createLab(headerOf(starts.S3, 'rest'));
  const quiet = new Quiet(lab);
  lab.input({ type: 'terminal.open', terminal: 'one', host, cols: 80, rows: 24 });
  lab.input({ type: 'terminal.input', terminal: 'one', data: `${command}\r` });
  await advanceTo(lab, lab.now + 59 * minute);
  expect(quiet.isQuiet()).toBe(false);
  await advanceTo(lab, lab.now + 2 * minute);
  expect(quiet.isQuiet()).toBe(true);
});
