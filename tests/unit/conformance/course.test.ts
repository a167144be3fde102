import { describe, expect, it } from 'vitest';
import { replay } from '../../../src/bin/shared/transcript.ts';
import { never, type Lesson, type Step } from '../../../src/lessons/index.ts';
import { layOut, readTable } from '../../conformance/comparer/tables.ts';
import { drift, findings } from '../../conformance/course/check.ts';
import { waitFor } from '../../../src/features/laptop-kit/model/conditions.ts';
import { coverageOf } from '../../conformance/course/coverage.ts';
import { scriptsOf } from '../../conformance/course/generate.ts';
import type { Plan } from '../../conformance/course/plan.ts';
import { lineOf, type Script } from '../../conformance/course/script.ts';
import { withTextCommands } from '../../conformance/course/text-commands.ts';
import { checkOf } from '../../support/checks.ts';
import type { Recording } from '../../conformance/recordings.ts';

const text = { ko: '글', en: 'text' };
const nodes = [{ host: 'swarm-manager', addr: '192.168.99.101' }];
const create = 'docker service create -d --name web nginx';
const replicas = "docker service ls --format '{{.Replicas}}'";

const lessonWith = (...steps: Partial<Step>[]): Lesson => ({
  id: 'sample',
  number: 1,
  title: text,
  minutes: 1,
  start: { hosts: nodes.map(({ host, addr }) => ({ name: host, address: addr })), swarm: ['swarm-manager'] },
  steps: steps.map((step, i) => ({
    id: `step${i + 1}`,
    title: text,
    goal: text,
    hint: text,
    checks: [checkOf('{ service: web, running: 1 }')],
    solution: [create],
    ...step,
  })),
});

const scriptOf = (lesson: Lesson, plan: Plan = {}): Script => scriptsOf(lesson, plan)[0]!;
const linesOf = ({ entries }: Script): string[] => entries.map(lineOf);

/** A recording in which the emulator has taken the place of the real swarm. */
async function recordingOf({ name, entries }: Script): Promise<Recording> {
  const steps = entries.map((entry, i) => ({ ...entry, i }));
  const answers = await replay({ scenario: name, nodes, steps }, {});
  const answered = steps.map((step) => ({ ...step, ...answers.find(({ i }) => i === step.i) }));
  return { scenario: name, number: '', nodes, steps: answered };
}

describe('a script generated from a lesson', () => {
  it('runs the solution, waits for the goal, runs the shown commands, and shows the state', () => {
    const lines = linesOf(scriptOf(lessonWith({ outputs: { shown: { run: replicas } } })));
    const expected = [
      `$ ${create}`,
      `! until 180 ${checkOf('{ service: web, running: 1 }').onRealSwarm?.command}`,
      `$ ${replicas}`,
    ];
    expect(lines.filter((line) => expected.includes(line))).toEqual(expected);
    expect(lines.slice(-3, -1)).toEqual(['$ docker node ls', '$ docker service ls']);
  });

  it('branches off for a shown command that changes the swarm', () => {
    const run = 'docker service rm web; docker service ls';
    const [main, branch] = scriptsOf(lessonWith({}, { solution: [], outputs: { gone: { at: 'start', run } } }), {});
    expect(linesOf(main!)).not.toContain(`$ ${run}`);
    expect(branch?.name).toBe('sample.step2.gone');
    expect(linesOf(branch!).filter((line) => line.startsWith('$'))).toEqual([`$ ${create}`, `$ ${run}`]);
  });

  it('records a branch without the mesh, unless it ends with a request', () => {
    const branchFor = (run: string): Script =>
      scriptsOf(lessonWith({ solution: [create, 'curl localhost'], outputs: { shown: { run } } }), { mesh: true })[1]!;
    const [plain, asking] = [branchFor('docker service rm web'), branchFor('docker service rm web; curl web')];
    expect([plain.mesh, linesOf(plain).includes('$ curl localhost')]).toEqual([false, false]);
    expect([asking.mesh, linesOf(asking).includes('$ curl localhost')]).toEqual([true, true]);
  });

  it('starts a branch at its step if the steps are independent, and checks the claims about its command', () => {
    const run = 'docker service rm web';
    const lesson = lessonWith({}, { solution: [], outputs: { gone: { run } }, expects: [{ run, stdout: 'web' }] });
    const { entries } = scriptsOf(lesson, { independentSteps: true })[1]!;
    expect(entries.filter(({ kind }) => kind === 'cmd')).toMatchObject([{ cmd: run, claims: [{ stdout: 'web' }] }]);
  });

  it('keeps the start of a command line whose requests the plan leaves out', () => {
    const lesson = lessonWith({ solution: [`${create} && curl localhost`] });
    expect(linesOf(scriptOf(lesson, { omit: [{ matching: /curl/, reason: text }] }))[1]).toBe(`$ ${create}`);
  });

  it('runs a failing change only once if the solution begins with it', () => {
    const { entries } = scriptOf(lessonWith({ expects: [{ at: 'start', run: create, exit: 1 }] }));
    expect(entries.filter((entry) => lineOf(entry) === `$ ${create}`)).toMatchObject([{ claims: [{ exit: 1 }] }]);
  });

  it('includes the commands that only the text has, in their place', () => {
    const commands = (...lines: string[]) => lines.map((line) => ({ type: 'command', line }) as const);
    const body = commands(create, 'hostname', 'vi app.yml', 'uptime');
    const steps = [{ id: 'step1', keywords: [], body, afterwards: commands('date') }];
    const document = { description: '', keywords: [], introduction: [], steps, recap: [], usages: [] };
    const lesson = withTextCommands(lessonWith({ solution: [create, 'sleep 3', 'uptime'] }), document);
    const lines = linesOf(scriptOf(lesson)).filter((line) => !line.startsWith('!'));
    expect(lines.slice(0, 5)).toEqual([`$ ${create}`, '~ 3', '$ hostname', '$ uptime', '$ date']);
  });

  it('looks up tokens and hosts on the swarm that runs it', () => {
    const solution = [{ host: '@web', line: "echo '{worker-token}'" }];
    const lines = linesOf(scriptOf(lessonWith({ solution })));
    expect(lines).toContain('! capture WORKER_TOKEN docker swarm join-token -q worker');
    expect(lines).toContain(String.raw`$ ssh $NODE 'echo '\''$WORKER_TOKEN'\'''`);
  });

  it('refuses what the recorder cannot do, unless the plan leaves it out', () => {
    const lesson = lessonWith({ solution: [{ type: 'disk', host: 'swarm-manager', full: true }] });
    expect(() => scriptOf(lesson)).toThrow('sample, step step1: cannot record the action');
    expect(linesOf(scriptOf(lesson, { omit: [{ steps: ['step1'], reason: text }] }))).toEqual([
      '! swarm swarm-manager',
    ]);
    const waiting = lessonWith({ solution: [{ until: never(checkOf('swarm: { leader: false }'), text) }] });
    expect(() => scriptOf(waiting)).toThrow('cannot record the wait for never(swarm.leader(false))');
  });
});

it('translates predicates into conditions that hold only when they do', async () => {
  const holding = [
    '{ service: web, running: 1 }',
    'swarm: { ready: 1, leader: true }',
    "{ tasks: web, node: swarm-manager, running: '>= 1' }",
    '{ service: web, image: nginx }',
    '{ service: api, exists: false }',
    'swarm: { managers: 1 }',
  ];
  const failing = [
    '{ service: web, running: 2 }',
    '{ service: api, running: all }',
    'swarm: { ready: 1, leader: false }',
    '{ tasks: web, pending: true }',
    '{ service: web, image: redis }',
    '{ service: web, exists: false }',
  ];
  const conditionFor = (yaml: string) => checkOf(yaml).onRealSwarm;
  const script = scriptOf(lessonWith({}));
  for (const name of [...holding, ...failing])
    script.entries.push({ kind: 'cmd', host: 'swarm-manager', cmd: conditionFor(name)!.command });
  const { steps } = await recordingOf(script);
  expect(steps.slice(-holding.length - failing.length).map(({ exit }) => exit === 0)).toEqual([
    ...holding.map(() => true),
    ...failing.map(() => false),
  ]);
  expect(conditionFor('seen: { tasks: web, pending: true, running: 3 }')).toBeUndefined();
  expect(waitFor(checkOf('{ swarm: { managers: 2 }, for: 5s }'))).toEqual({
    ...conditionFor('swarm: { managers: 2 }'),
    lasting: 5,
  });
  expect(waitFor(checkOf('seen: { service: web, for: 30ms }'))).toEqual(conditionFor('service: web'));
});

describe('a recording', () => {
  const lesson = lessonWith({ expects: [{ run: replicas, stdout: '1/1' }] });
  const script = scriptOf(lesson);

  it('is out of date when a command changes, or is added', async () => {
    const recording = await recordingOf(script);
    expect(drift(script, recording)).toBeUndefined();
    const changed = scriptOf(lessonWith({ ...lesson.steps[0], solution: [`${create}:1.25`] }));
    expect(drift(changed, recording)).toContain(`now:      @swarm-manager $ ${create}:1.25`);
    expect(drift(scriptOf(lessonWith(lesson.steps[0]!, {})), recording)).toContain('recorded: (nothing)');
  });

  it('is out of date when it was made with another engine than the lesson has', async () => {
    expect(drift(script, { ...(await recordingOf(script)), engine: '29.7.2' })).toContain('recorded: Engine 29');
  });

  it('matches when only the ages in a table differ, whatever their width', async () => {
    const listing = scriptOf(lessonWith({ outputs: { shown: { run: 'docker service ps web' } } }));
    const recording = await recordingOf(listing);
    const step = recording.steps.find(({ cmd }) => cmd === 'docker service ps web')!;
    const { header, rows } = readTable(step.stdout!)!;
    const later = rows.map((row) => row.with(header.indexOf('CURRENT STATE'), 'Running 2 hours ago'));
    step.stdout = `${layOut([header, ...later]).join('\n')}\n`;
    expect(await findings(listing, recording, [])).toEqual([]);
  });

  it('has findings where it contradicts the lesson, which a difference in text does not excuse', async () => {
    const recording = await recordingOf(script);
    expect(await findings(script, recording, [])).toEqual([]);
    recording.steps.find(({ cmd }) => cmd === replicas)!.stdout = '0/1\n';
    const inText = { steps: ['step1'], matching: /service ls/, reason: text };
    expect(await findings(script, recording, [inText])).toMatchObject([
      { details: ['the lesson expects "1/1" in "0/1\\n"', '- 0/1', '+ 1/1'], known: undefined },
    ]);
  });
});

it('counts a step as checked only if it was recorded with nothing left out', () => {
  const lesson = lessonWith({}, { solution: ['curl localhost'] }, {});
  const omit = [
    { matching: /curl/, reason: text },
    { steps: ['step3'], reason: text },
  ];
  const statuses = (recorded: boolean): string[] =>
    coverageOf(lesson, { omit }, [], recorded).steps.map(({ status }) => status);
  expect(statuses(true)).toEqual(['checked', 'partly', 'unchecked']);
  expect(statuses(false)).toEqual(['pending', 'pending', 'unchecked']);
});
