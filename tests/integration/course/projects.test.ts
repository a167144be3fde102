import { expect, test } from 'vitest';
import { course } from '../../../src/course/built-in.ts';
import { advanceTo, createLab, runCommand, type Input } from '../../../src/lab/index.ts';
import { perform, startOf, type Action, type Step } from '../../../src/lessons/index.ts';
import { stepBegunAt, versionMark } from '../../../src/lessons/model/step-versions.ts';
import { drillOf, withDrillsFor } from '../../../src/lessons/model/drills.ts';
import { withRole } from '../../../src/lessons/model/roles.ts';
import { headerFor } from '../../../src/lessons/model/starts.ts';
import { tallyOf } from '../../../src/ui/lab/map/visitors/DrillStrip.tsx';
import { prepareScript } from '../../../src/ui/project/prepare-script.ts';
import { requirementsOf } from '../../../src/ui/project/requirements.ts';
import { commonWords } from '../../../src/ui/words/sections/common.ts';
import { DrawnLab } from '../../unit/ui/lab/diagrams/drawn-lab.ts';
import { tipAfter } from '../../unit/lessons/tips.ts';
import { attempt } from './attempt.ts';
import { labAt, runWork, second, sharedLabs, solveStep } from './lesson-lab.ts';

const projects = withRole(course.lessons, 'project');
const named = (name: string) => projects.find(({ id }) => id === name)!;

const filesIn = (actions: readonly Action[]): Record<string, string> =>
  Object.fromEntries(
    actions.flatMap((each) => (typeof each === 'object' && 'path' in each ? [[each.path, each.content]] : [])),
  );

test.each(projects)('$id has other solutions, near misses, and lessons for whatever fails', ({ steps }) => {
  for (const { alternatives, nearMisses, checks } of steps) {
    expect(alternatives?.length).toBeGreaterThanOrEqual(1);
    expect(nearMisses?.length).toBeGreaterThanOrEqual(3);
    expect(checks.filter(({ taughtIn }) => !taughtIn)).toEqual([]);
  }
});

test.each(projects.filter(({ project }) => project!.continues))(
  '$id starts from our solution to the one before',
  ({ project, setup }) => {
    const earlier = named(project!.continues!);
    const actions = [...earlier.setup!, ...earlier.steps.flatMap((step) => [...(step.setup ?? []), ...step.solution])];
    expect(filesIn(setup!)).toMatchObject(filesIn(actions));
  },
);

const records = projects.flatMap((lesson) =>
  lesson.steps.flatMap((step) =>
    step.checks.flatMap(({ name, best, promisedIn }) => (best && !promisedIn ? { lesson, step, name, best } : [])),
  ),
);

test.each(records)(
  'one of our designs gets our best result in $name',
  { tags: 'full' },
  async ({ lesson, step, name, best }) => {
    const labs = sharedLabs(lesson);
    const tracked = withDrillsFor(step, name);
    const results: number[] = [];
    // The test of the alternatives shows that each also passes the other drills.
    for (const actions of [step.solution, ...step.alternatives!]) {
      const lab = await labs(tracked);
      await solveStep(lab, lesson, tracked, actions);
      const { result } = lab.tracker.standing.verdicts[tracked.checks.findIndex((check) => check.name === name)]!;
      results.push(result!.drill![best.of]);
    }
    expect(Math.min(...results)).toBe(best.n);
  },
);

test('a drill spares the lab, replays as it ran, and is outdated by a change', { tags: 'slow' }, async () => {
  const lesson = named('shop-servers');
  const step = lesson.steps[0]!;
  const lab = await labAt(lesson, step);
  await solveStep(lab, lesson, step);
  const { start, design: _, specs: __, playFrom, ...report } = lab.tracker.standing.verdicts[0]!.result!.drill!;
  expect(playFrom).toBe(report.openedAt);
  expect(report.noticed).toBeGreaterThan(0);
  expect(lab.view.hosts['swarm-manager']!.powered).toBe(true);

  const replay = createLab(lab.lab.header);
  const input = { type: 'drill', drill: { ...drillOf(step.checks[0]!)!, turn: report.turn! } } as const;
  replay.replay([...lab.lab.script().lines.slice(0, start.lines), { at: start.now, seq: start.lines, input }]);
  await advanceTo(replay, report.end!.at + 5 * second);
  expect(replay.view().drill).toEqual(report);

  await runWork(lab.run(perform(lesson, ['docker service ls'], 'look', lab.view)));
  expect(lab.tracker.standing.met).toBe(true);
  await runWork(lab.run(perform(lesson, ['docker service scale shop=1'], 'change', lab.view)));
  expect(lab.tracker.standing.verdicts[0]).toMatchObject({ met: false, isOutdated: true, asTested: { met: true } });
});

/** The sample solution of a project, changed by some commands and tested without being deployed. */
async function tested(id: string, check: string, ...commands: string[]) {
  const lesson = named(id);
  const step = withDrillsFor(lesson.steps[0]!, `survives(${check})`);
  const lab = await sharedLabs(lesson)(step);
  const run = (...actions: Action[]) => runWork(lab.run(perform(lesson, actions, `at ${lab.lab.now}`, lab.view)));
  const files = step.solution.filter(
    (each) => typeof each === 'object' && 'type' in each && each.type === 'file.write',
  );
  await run(...files, ...commands, { type: 'drill.request' });
  await runWork(lab.advance(second));
  return { run, verdict: () => lab.tracker.standing.verdicts[0]! };
}

test('deploying the file that has passed keeps its result', { tags: 'slow' }, async () => {
  const { run, verdict } = await tested('shop-orders', 'tea');
  expect(verdict()).toMatchObject({ met: true, isUndeployed: true });
  await run('docker stack deploy -d -c shop/stack.yml shop', 'sleep 2');
  expect(verdict()).toMatchObject({ met: true, isUndeployed: false });
  await run('docker service scale -d shop_web=1', 'sleep 2');
  expect(verdict()).toMatchObject({ met: false, isOutdated: true });
});

test.each([
  ['shop-orders', 'reboot', 's|postgresql/data|postgres/data|', 'writes to `/var/lib/postgresql/data`'],
  ['shop-orders', 'reboot', 's/hostname == swarm-worker2/role == worker/', 'its volume stayed on the old server'],
  ['shop-payments', 'replaced', '/demo.pay/,$s/replicas: 3/replicas: 1/', '`shop_pay` has only one task'],
  ['shop-payments', 'isolated', 's/^  pay:/  cards:/', 'a service `pay` yet'],
])('in %s, a failure of %s after %s names its cause', { tags: 'slow' }, async (id, check, edit, cause) => {
  const { verdict } = await tested(id, check, `sed -i '${edit}' shop/stack.yml`);
  expect(verdict().message?.en).toContain(cause);
});

test('lost orders are put down to a shop without a database', { tags: 'slow' }, async () => {
  const { verdict } = await tested(
    'shop-servers',
    'server',
    'docker swarm init; docker rm -f shop',
    'for n in 1 2; do ssh swarm-worker$n docker swarm join --token $(docker swarm join-token -q worker) swarm-manager:2377; done',
    'docker service create --name shop --replicas 3 -p 80:80 demo/shop:1.0',
  );
  expect(verdict().message?.en).toContain('`shop` has no `DB_HOST`');
});

test("a drill's picture shows that the payment service tried the database", { tags: 'slow' }, async () => {
  const lesson = named('shop-payments');
  const step = withDrillsFor(lesson.steps[0]!, 'survives(isolated)');
  const local = await sharedLabs(lesson)(step);
  await solveStep(local, lesson, step);
  local.lab.input({ type: 'drill', drill: drillOf(step.checks[0]!)! });
  await runWork(local.advance(90 * second, () => local.view.drill?.end !== undefined));
  expect((await new DrawnLab(local.lab).picture('architecture')).sentence).toContain('`pay` can’t reach `db`');
});

test('a change of mode that Docker refuses gets a tip', { tags: 'slow' }, async () => {
  const { verdict } = await tested('shop-payments', 'cards', "sed -i '0,/replicas: 3/s//mode: global/' shop/stack.yml");
  const output = verdict().result!.drill!.failed!.lines.join('\n');
  const tip = await tipAfter(createLab(headerFor(named('shop-payments'))), {
    command: 'docker stack deploy',
    host: '',
    output,
  });
  expect(tip?.rule).toBe('mode-is-fixed');
});

test("a drill shows the latest output of a command that it's waiting for", async () => {
  const lesson = named('shop-servers');
  const { lab } = await labAt(lesson, lesson.steps[0]!);
  const title = { en: 'Counting', ko: '세는 중' };
  const events = [
    { title, run: 'echo >> tries; wc -l < tries; test $(wc -l < tries) = 3', within: 60 * second, wait: 2 * second },
    { title, run: 'echo noise', wait: 2 * second },
  ];
  lab.input({ type: 'drill', drill: { ...drillOf(lesson.steps[0]!.checks[0]!)!, before: [], events } });
  const shown: (string | undefined)[] = [];
  while (!lab.view().drill?.end) {
    const output = lab.view().drill?.output;
    if (output !== shown.at(-1)) shown.push(output);
    await advanceTo(lab, lab.now + second);
  }
  expect(shown).toEqual(['1', '2', '3', undefined]);
});

test.each([
  ['the first event that is not quiet', 'true', 65],
  ['a quiet event that fails', 'sleep 10; false', 30],
  ['the first failure that a customer sees', 'sleep 10; docker service scale -d shop=0', 40],
])('a replay begins shortly before %s', async (_, run, seconds) => {
  const lesson = named('shop-servers');
  const step = lesson.steps[0]!;
  const local = await labAt(lesson, step);
  await attempt(local, lesson, step.solution.slice(0, -1), 30);
  const { lab } = local;
  const title = { en: 'Waiting', ko: '기다리는 중' };
  const events = [
    { title, quiet: true, wait: 30 * second },
    { title, quiet: true, run, wait: 34 * second },
    { title, wait: second },
  ];
  lab.input({ type: 'drill', drill: { ...drillOf(step.checks[0]!)!, before: [], events } });
  await advanceTo(lab, lab.now + 200 * second, () => lab.drill?.view.end !== undefined);
  const skipped = (lab.drill!.playFrom! - lab.drill!.view.openedAt!) / second;
  expect(Math.abs(skipped - seconds)).toBeLessThan(3);
});

test('a drill keeps the last lines that a failed command has printed, each once', async () => {
  const lesson = named('shop-servers');
  const { lab } = await labAt(lesson, lesson.steps[0]!);
  const before = [{ title: { en: 'Counting', ko: '세는 중' }, run: 'echo noise; seq 20 >&2; seq 19 20 >&2; false' }];
  lab.input({ type: 'drill', drill: { ...drillOf(lesson.steps[0]!.checks[0]!)!, before } });
  await advanceTo(lab, lab.now + 5 * second);
  expect(lab.view().drill!.failed!.lines).toEqual(['11', '12', '13', '14', '15', '16', '17', '18', '19', '20']);
});

test('a restore that gives up is quoted with its own message, rather than its `exit`', { tags: 'full' }, async () => {
  const lesson = named('shop-production');
  const step = lesson.steps.find(({ id }) => id === 'backup')!;
  const lab = await labAt(lesson, step);
  const slip = "echo 'echo There is no backup; exit 1' > shop/restore.sh";
  await attempt(lab, lesson, step.solution.toSpliced(-1, 0, slip), 1);
  const fire = requirementsOf(step, [], lab.tracker.standing.verdicts, 'en')[0]!;
  expect(fire.reason).toContain('failed: `There is no backup`');
  expect(fire.output).toContain('+ exit 1');
});

test('a restore that hides its failure still shows its output', { tags: 'full' }, async () => {
  const lesson = named('shop-production');
  const step = lesson.steps.find(({ id }) => id === 'backup')!;
  const lab = await labAt(lesson, step);
  const slip =
    "sed -i '/^set -e/d; s/PGPASSWORD=[^)]*)/PGPASSWORD=wrong/' shop/restore.sh; echo true >> shop/restore.sh";
  await attempt(lab, lesson, step.solution.toSpliced(-1, 0, slip), 1);
  const fire = requirementsOf(step, [], lab.tracker.standing.verdicts, 'en')[0]!;
  expect(fire.reason).toContain('orders were lost');
  expect(fire.output).toContain('password authentication failed');
});

test(
  'the replay of a restore begins at the fire, and ends by saying that the orders are back',
  { tags: 'full' },
  async () => {
    const lesson = named('shop-production');
    const step = lesson.steps.find(({ id }) => id === 'backup')!;
    const lab = await labAt(lesson, step);
    await solveStep(lab, lesson, step);
    const { start, playFrom, end } = lab.tracker.standing.verdicts[0]!.result!.drill!;
    const replay = createLab(lab.lab.header);
    const input = { type: 'drill', drill: drillOf(step.checks[0]!)! } as const;
    replay.replay([...lab.lab.script().lines.slice(0, start.lines), { at: start.now, seq: start.lines, input }]);
    await advanceTo(replay, playFrom!);
    expect(replay.view().hosts['swarm-worker2']!.powered).toBe(true);
    await advanceTo(replay, playFrom! + 6 * second);
    expect(replay.view().hosts['swarm-worker2']!.powered).toBe(false);
    expect((await new DrawnLab(replay).picture('data')).sentence).toContain('is gone');
    const orders = (): string => tallyOf(replay.view().drill!, commonWords.en)[1]!.text;
    await advanceTo(replay, playFrom! + 30 * second);
    expect(orders()).toBe('orders out of reach');
    await advanceTo(replay, end!.at - second);
    expect(orders()).toMatch(/^\d+ of \d+ orders missing$/);
    expect((await new DrawnLab(replay).picture('data')).sentence).toContain('from a backup');
    await advanceTo(replay, end!.at);
    expect((await new DrawnLab(replay).picture('data')).sentence).toContain('from a backup');
  },
);

test('a shop that relies on things made by hand runs on hosts that have nothing', { tags: 'slow' }, async () => {
  const lesson = named('shop-orders');
  const step = lesson.steps[0]!;
  const lab = await labAt(lesson, step);
  const byHand = [
    'docker network create -d overlay --opt encrypted --subnet 10.20.0.0/24 edge',
    `docker node update --label-add "note=it's \\$5" swarm-worker1`,
  ];
  await solveStep(lab, lesson, step, [...byHand, ...step.alternatives![0]!]);

  const { swarm: _, ...start } = startOf(lesson.start);
  const bare = createLab(headerFor({ ...lesson, start }));
  const host = 'swarm-manager';
  bare.input({ type: 'file.write', host, path: '/root/prepare.sh', content: prepareScript(lab.view, lab.view.swarm!) });
  bare.input({
    type: 'file.write',
    host,
    path: '/root/stack.yml',
    content: lab.lab.file(host, '/root/shop/stack.yml')!,
  });
  const deploy = 'sh -e prepare.sh && docker stack deploy -d -c stack.yml shop && sleep 40 && curl -s 127.0.0.1';
  expect(await runCommand(bare, host, deploy)).toMatchObject({ exit: 0, stdout: expect.stringContaining('Green tea') });
  const { nodes, networks } = bare.view().swarm!;
  expect(Object.values(nodes).map(({ labels }) => labels)).toContainEqual({ note: "it's $5" });
  expect(Object.values(networks).find(({ name }) => name === 'edge')).toMatchObject({
    subnet: '10.20.0.0/24',
    createdWith: { options: { encrypted: '' } },
  });
});

test('the next project leaves out the hosts that the learner has left out', { tags: 'slow' }, async () => {
  const [lesson, next] = [named('shop-vacation'), named('shop-production')];
  const { view } = await labAt(lesson, lesson.steps[0]!);
  const lab = createLab(headerFor(next));
  const host = 'swarm-manager';
  lab.input({ type: 'file.write', host, path: '/root/prepare.sh', content: prepareScript(view, view.swarm!) });
  expect(await runCommand(lab, host, 'sh -e prepare.sh; sleep 20')).toMatchObject({ exit: 0 });
  const small = Object.values(lab.view().swarm!.nodes).filter(({ hostname }) => /manager[23]/.test(hostname));
  expect(small).toMatchObject(Array(2).fill({ role: 'worker', availability: 'drain' }));
});

test('every promise is kept by each later project, and all of them by the last step', () => {
  const keptBy = ({ checks }: Step): string[] => checks.map(({ name }) => name);
  const finale = keptBy(projects.at(-1)!.steps.at(-1)!);
  for (const [i, project] of projects.entries()) {
    const own = project.steps.flatMap(keptBy);
    const earlier = projects.slice(0, i).flatMap(({ steps }) => steps.flatMap(({ checks }) => checks.filter(drillOf)));
    // The office PC is retired.
    const promises = earlier.map(({ name }) => name).filter((name) => name !== 'survives(office)');
    expect(own).toEqual(expect.arrayContaining(promises));
    expect(finale).toEqual(expect.arrayContaining(promises));
  }
});

test('results arrive one drill at a time, in the order of the checks', async () => {
  const lesson = named('shop-releases');
  const step = lesson.steps[0]!;
  const lab = await labAt(lesson, step);
  await attempt(lab, lesson, step.solution.slice(0, -1), 1);
  const polling = lab.tracker.polling!;
  const input = { type: 'drill.request' } as const;
  lab.lab.input(input);
  polling.noteInput(input);
  expect(polling.due().map(({ probes }) => probes)).toEqual([[step.checks[0]!.probe]]);
  expect(polling.due()).toEqual([]);
});

test('work that began before the checks were replaced is graded by the former ones', () => {
  const step = named('shop-servers').steps[0]!;
  const checksAfter = (...inputs: Input[]) => {
    const begun: Input[] = [...inputs, { type: 'mark', name: `step ${step.id}` }];
    const lines = begun.map((input, seq) => ({ at: 0, seq, input }));
    return stepBegunAt(named('shop-servers'), lines, inputs.length)!.checks;
  };
  const namesAfter = (...inputs: Input[]): string[] => checksAfter(...inputs).map(({ name }) => name);
  expect(namesAfter()).toContain('survives(worker1)');
  expect(checksAfter()[0]!.words).toMatchObject({ en: 'The shop runs as a service named `shop`' });
  expect(namesAfter(versionMark(step)!)).toEqual(step.checks.map(({ name }) => name));
});
