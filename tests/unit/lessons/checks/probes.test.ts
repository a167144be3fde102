import { afterAll, describe, expect, it } from 'vitest';
import { checkScript } from '../../../../src/client/grading/check-script.ts';
import { advanceTo, type Probe, type Script } from '../../../../src/lab/index.ts';
import { runProbes } from '../../../../src/lab/run/probe.ts';
import { readExercise, type Exercise } from '../../../../src/lessons/formats/exercise/index.ts';
import { prove } from '../../../../src/lessons/formats/exercise/prove.ts';
import type { LabWork } from '../../../../src/lessons/run/local-lab.ts';
import { localLabFor } from '../../../../src/lessons/run/outputs.ts';
import { perform } from '../../../../src/lessons/run/walkthrough.ts';
import { connect, eventually, Page, stopEmulator } from '../../../support/lesson-page/page.ts';

async function finish<T>(work: LabWork<T>): Promise<T> {
  for (let next = work.next(); ; next = work.next()) {
    if (next.done) return next.value;
    await advanceTo(next.value, next.value.now);
  }
}

function exerciseOf(...steps: object[]): Exercise {
  const exercise = readExercise(JSON.stringify({ hosts: 1, steps: steps.map((step) => ({ title: 'a', ...step })) }));
  if ('mistakes' in exercise) throw new Error(JSON.stringify(exercise.mistakes));
  return exercise;
}

const problems = async (step: object): Promise<string[]> =>
  (await finish(prove(exerciseOf(step)))).map(({ place, what }) => `${place}: ${what.en}`);

const host = 'swarm-manager';

it('runs commands in a copy, gives up on endless ones, and leaves the lab as it was', async () => {
  const { lesson } = exerciseOf({});
  const local = localLabFor(lesson);
  await finish(local.run(perform(lesson, ['echo one > a'], 'setup', local.view)));
  const state = () => [local.lab.digest(), local.lab.script(), local.lab.file(host, '/root/a')];
  const before = state();
  const probes: Probe[] = [
    ...['cat a; rm a; exit 3', 'sleep 1h', 'echo two'].map((command) => ({ type: 'command' as const, host, command })),
    ...['/root/a', '/root/b', '/root'].map((path) => ({ type: 'file' as const, host, path })),
  ];
  expect(await finish(runProbes(local.lab, probes))).toEqual([
    { text: 'one\n', exit: 3 },
    {},
    { text: 'two\n', exit: 0 },
    { text: 'one\n' },
    {},
    {},
  ]);
  expect(state()).toEqual(before);
});

describe('prove', () => {
  it('accepts a solution whose effect comes later, and waits for a command with until', async () => {
    const checks = [
      { run: 'curl -s localhost', prints: 'Welcome' },
      { file: '/root/done', contains: 'yes' },
    ];
    const create = 'docker service create -d --name web -p 80:80 nginx';
    const solution = [create, { until: { run: 'curl -s localhost' } }, 'curl -s localhost && echo yes > done'];
    expect(await problems({ checks, solution })).toEqual([]);
  });

  it('finds a command that passes on arrival', async () => {
    expect(await problems({ checks: [{ run: 'true' }], solution: ['true'] })).toEqual([
      'steps[0].checks: all hold before the reader has done anything',
    ]);
  });

  it('reports each condition at the place of its check in the JSON', async () => {
    const checks = [{ swarm: { ready: 1, managers: 1 } }, { file: '/root/a' }];
    expect(await problems({ checks, solution: ['true'] })).toEqual([
      "steps[0].checks[1]: not met by the solution: `/root/a` doesn't exist on `swarm-manager` yet.",
    ]);
  });

  it('says why commands do not pass', async () => {
    const checks = [{ run: 'echo no', prints: 'yes' }, { run: 'sleep 1h' }];
    expect(await problems({ checks, solution: ['true'] })).toEqual([
      'steps[0].checks[0]: not met by the solution: Right now, `echo no` prints `no`.',
      "steps[0].checks[1]: not met by the solution: `sleep 1h` didn't finish within 30 seconds.",
    ]);
  });
});

describe('reachable-on', () => {
  const checks = [{ service: 'web', 'reachable-on': 80 }];
  const create = 'docker service create --name web';

  it.each([`${create} -p 80:80 nginx`, `${create} -p 80:6379 redis`])('holds after %s', async (line) => {
    expect(await problems({ checks, solution: [line] })).toEqual([]);
  });

  it.each([`${create} -p 80:8080 nginx`, `${create} -p 80:80 nginx; iptables -I DOCKER-USER -j DROP`])(
    'fails after %s',
    async (line) => {
      expect(await problems({ checks, solution: [line] })).toEqual([expect.stringContaining('fail on every node')]);
    },
  );

  it('can still be watched over time', async () => {
    const solution = [`${create} -p 80:80 nginx`, 'docker service rm web'];
    expect(await problems({ checks: [{ seen: checks }], solution })).toEqual([]);
  });
});

describe('a page', () => {
  afterAll(stopEmulator);
  const { lesson } = exerciseOf(
    {
      id: 'write',
      checks: [{ file: '/root/a' }, { run: 'cat a; rm a', prints: 'two' }],
      solution: ['(sleep 5; echo two > a) > /dev/null 2>&1 &'],
    },
    { id: 'next', checks: [{ file: '/root/b' }], solution: ['touch b'] },
  );
  const messages = ({ runner }: Page) => runner.results?.verdicts.map(({ message }) => message?.en);

  it('solves a step, also after a reload, and its hand-in is graded the same', { tags: 'slow' }, async () => {
    const first = new Page(lesson);
    await first.reaches('write');
    await eventually(() => expect(messages(first)?.[0]).toBe("`/root/a` doesn't exist on `swarm-manager` yet."));
    await first.types('echo one > a; echo $((40 + 2))', '42');
    const page = await first.reload();
    await eventually(() => expect(messages(page)).toEqual([undefined, 'Right now, `cat a; rm a` prints `one`.']));
    const unsolved = page.lab.lines.length;

    await page.types('echo two > a; echo $((40 + 3))', '43');
    await eventually(() => expect(page.runner.progress.isSolved('write')).toBe(true));
    await page.types('rm a && echo $((40 + 4))', '44');
    const { header, lines, run } = page.lab;
    expect(lines.filter(({ input }) => input.type === 'exec')).toEqual([]);

    const solved = async (script: Script) => (await checkScript(lesson, { script, until: run!.now }, connect())).solved;
    expect(await solved({ header, lines })).toEqual(['write']);
    const forged = lines.filter(({ input }, i) => i < unsolved || input.type === 'mark');
    expect(await solved({ header, lines: forged })).toEqual([]);
  });

  it('waits for the probes of a step that it skips', async () => {
    const page = new Page(lesson, 'next');
    await page.reaches('next');
    await page.types('cat a', 'two');
  });
});
