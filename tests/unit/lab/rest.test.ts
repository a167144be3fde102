import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { hour, minute, second } from '../../../src/emulator/sim/index.ts';
import { advanceTo, createLab, headerOf, runCommand, type FromLab } from '../../../src/lab/index.ts';
import { openLocalLab } from '../../../src/lab/run/local-port.ts';
import { RestRule } from '../../../src/lab/run/rest-rule.ts';
import { starts } from '../../../src/lessons/model/starts.ts';

const host = 'swarm-manager';

/** A learner at a page's lab, whose clock stops when the rule says so. */
async function learner({ hasVisitors = false } = {}) {
  const lab = createLab(headerOf(starts.S3, 'rest'));
  const rule = new RestRule(lab);
  const run = async (command: string): Promise<string> => {
    const { stdout, stderr } = await runCommand(lab, host, command);
    return stdout + stderr;
  };
  /** Resolves to the seconds that have passed in the lab. */
  const wait = async (span: number): Promise<number> => {
    const began = lab.now;
    while (lab.now < began + span && !rule.isDue()) await advanceTo(lab, lab.now + second);
    return (lab.now - began) / second;
  };
  const type = async (line: string): Promise<void> => {
    lab.input({ type: 'terminal.open', terminal: 'one', host, cols: 80, rows: 24 });
    await advanceTo(lab, lab.now + second);
    lab.input({ type: 'terminal.input', terminal: 'one', data: `${line}\r` });
  };
  if (hasVisitors) {
    await run('docker service create --name web --replicas 3 -p 80:80 nginx');
    lab.input({ type: 'visitors', port: 80 });
  }
  return { lab, rule, run, wait, type };
}

describe('without visitors, waiting works', () => {
  test.each([
    ['ping docker.com', 45, 45],
    [`sh -c 'while true; do date; sleep 5; done'`, 120, 24],
  ])('for the logs of %s', async (program, seconds, lines) => {
    const { run, wait } = await learner();
    await run(`docker service create -d --name talker alpine ${program}`);
    await wait(seconds * second);
    expect(Number(await run('docker service logs talker | wc -l'))).toBeCloseTo(lines, -1);
  });

  test('for filters by age', async () => {
    const { run, wait } = await learner();
    await run('docker run alpine true; docker run -d --name once alpine sh -c "echo old; sleep 1d"');
    await wait(45 * second);
    expect(await run('docker container prune -f --filter until=30s')).toContain('Deleted Containers');
    await wait(2 * minute);
    expect(await run('docker logs --since 1m once')).toBe('');
  });

  test('for a service that uses up its attempts', async () => {
    const { lab, run, wait } = await learner();
    await run('docker service create -d --replicas 3 --restart-max-attempts 20 alpine false');
    await wait(4 * minute);
    expect(Object.values(lab.view().swarm!.tasks).filter(({ state }) => state !== 'failed')).toEqual([]);
  });

  test('until the budget is spent, which a crash loop does sooner than an idle swarm', async () => {
    const { run, wait } = await learner();
    expect(await wait(2 * hour)).toBeGreaterThan(45 * 60);
    await run('docker service create -d --replicas 3 alpine false');
    expect(await wait(hour)).toBeLessThan(10 * 60);
  });
});

describe('with visitors, the clock', () => {
  test('rests within a minute, even beside a crash loop', async () => {
    const { run, wait } = await learner({ hasVisitors: true });
    expect(await wait(hour)).toBeLessThan(60);
    await run('docker service create -d --replicas 3 alpine false');
    expect(await wait(hour)).toBeLessThan(60);
  });

  test('runs to the end of an update, even beside a crash loop', { tags: 'slow' }, async () => {
    const { run, wait } = await learner({ hasVisitors: true });
    await run('docker service create -d --name bad alpine false');
    await run('docker service create --name worker --replicas 12 alpine sleep 1d');
    await run('docker service update -d --force worker');
    await wait(hour);
    expect(await run('docker service inspect -f {{.UpdateStatus.State}} worker')).toBe('completed\n');
  });

  test("doesn't wait for an update that is stuck", async () => {
    const { run, wait } = await learner({ hasVisitors: true });
    await run('docker service update -d --constraint-add node.labels.none==1 web');
    expect(await wait(hour)).toBeLessThan(60);
  });

  test("waits for a lost node's tasks to be replaced, however slowly they start", { tags: 'slow' }, async () => {
    const { lab, run, wait } = await learner({ hasVisitors: true });
    await run('docker service create --name slow --replicas 3 --health-cmd true --health-interval 50s nginx');
    lab.input({ type: 'power', host: 'swarm-worker1', on: false });
    await wait(hour);
    expect(await run('docker service ps -f desired-state=running --format {{.CurrentState}} slow')).toMatch(
      /^(Running .*\n){3}$/,
    );
  });

  test.each([
    ['sleep 1d', true],
    ['ssh swarm-worker1 sleep 1d', true],
    ['watch hostname', true],
    ['ssh swarm-worker1;sleep 1d', true],
    ['ssh swarm-worker1;hostname', false],
    ['sleep 1d &', false],
  ])('keeps running for `%s` in a terminal: %s', async (command, keepsRunning) => {
    const { type, wait } = await learner({ hasVisitors: true });
    for (const line of command.split(';')) await type(line);
    expect((await wait(minute)) === 60).toBe(keepsRunning);
  });
});

test.each(['a command', 'a check'])('%s postpones a rest for an hour at most', { tags: 'slow' }, async (what) => {
  const { rule, run, type, wait } = await learner();
  await run(`docker run -d alpine sh -c 'while true; do sleep 1; done'`);
  if (what === 'a check') rule.isAwaited = true;
  else await type('sleep 1d');
  expect(await wait(2 * hour)).toBe(3600);
});

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] }));
afterEach(() => void vi.useRealTimers());

/** A page's lab with a fast loop in it. `wait` lets real seconds pass, and returns the latest report of its clock. */
function restingLab() {
  const port = openLocalLab();
  onTestFinished(() => port.close());
  const header = headerOf(starts.S3, 'rest');
  const command = `docker run -d alpine sh -c 'while true; do sleep 0.02; done'`;
  const loop = { type: 'exec', id: 'loop', host, command } as const;
  let clock: Extract<FromLab, { type: 'clock' }>;
  port.listen((message) => message.type === 'clock' && (clock = message));
  port.post({ type: 'create', header });
  port.post({ type: 'input', input: loop });
  port.post({ type: 'rest', isAllowed: true });
  const wait = async (seconds: number) => {
    for (let passed = 0; passed < seconds; passed++) {
      await vi.advanceTimersByTimeAsync(1000);
      await vi.dynamicImportSettled();
    }
    return { seconds: (clock.now - header.start) / second, isResting: clock.isResting ?? false };
  };
  return { port, header, loop, wait };
}

test("a resting clock goes on where it stopped, at the next input or when it's told to", async () => {
  const { port, wait } = restingLab();
  const first = await wait(90);
  expect(first.isResting).toBe(true);
  expect(await wait(60)).toEqual(first);
  port.post({ type: 'input', input: { type: 'mark', name: 'here' } });
  expect(await wait(3)).toEqual({ seconds: expect.closeTo(first.seconds + 3, 0), isResting: false });
  const later = await wait(90);
  expect(later.isResting).toBe(true);
  port.post({ type: 'rest', isAllowed: false });
  expect(await wait(90)).toEqual({ seconds: expect.closeTo(later.seconds + 90, 0), isResting: false });
});

test("a clock that is paused or sped up doesn't rest, nor does it as soon as it's back to normal", async () => {
  const { port, wait } = restingLab();
  port.post({ type: 'rate', rate: 10 });
  expect(await wait(10)).toMatchObject({ seconds: expect.closeTo(100, -2), isResting: false });
  port.post({ type: 'rate', rate: 0 });
  expect(await wait(60)).toMatchObject({ isResting: false });
  port.post({ type: 'rate', rate: 1 });
  expect(await wait(3)).toMatchObject({ isResting: false });
});

test("a fast-forward stops at its limit, even if the page doesn't end it", async () => {
  const { port, header, wait } = restingLab();
  port.post({ type: 'rate', rate: 100, until: header.start + 30 * second });
  expect(await wait(3)).toEqual({ seconds: 30, isResting: false });
  port.post({ type: 'rate', rate: 1 });
  expect((await wait(3)).seconds).toBeGreaterThan(32);
});

test('a replay plays through the pauses in its script', async () => {
  const { port, header, loop, wait } = restingLab();
  const lines = [
    { at: header.start, seq: 0, input: loop },
    { at: header.start + 90 * second, seq: 1, input: { type: 'mark', name: 'late' } } as const,
  ];
  port.post({ type: 'replay', script: { header, lines }, until: header.start, goesOn: true });
  port.post({ type: 'rest', isAllowed: true });
  const { seconds, isResting } = await wait(180);
  expect([seconds > 90, isResting]).toEqual([true, true]);
});
