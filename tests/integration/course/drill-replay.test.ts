import { expect, test, vi } from 'vitest';
import { HistoryRecorder } from '../../../src/client/history/recorder.ts';
import { DrillRecording } from '../../../src/client/player/drill-recording.ts';
import { runWithoutLab } from '../../../src/client/run.ts';
import { course } from '../../../src/course/built-in.ts';
import { readDetails } from '../../../src/lab/details/index.ts';
import { advanceTo, createLab, diagramNames, runCommand } from '../../../src/lab/index.ts';
import type { FromLab, LabPort, Script, ScriptMoment } from '../../../src/lab/index.ts';
import { openLocalLab } from '../../../src/lab/run/local-port.ts';
import { drillOf } from '../../../src/lessons/model/drills.ts';
import { AnswerProgress } from '../../../src/ui/lab/why/answer-progress.ts';
import { labAt, second } from './lesson-lab.ts';

const plain = <T>(value: T): T => JSON.parse(JSON.stringify(value)) as T;

const lesson = course.lessons.find(({ id }) => id === 'shop-servers')!;
const { lab } = await labAt(lesson, lesson.steps[0]!);
const title = { en: 'Off', ko: '끄기' };
const drill = {
  ...drillOf(lesson.steps[0]!.checks[0]!)!,
  before: [{ title, run: 'docker swarm init; docker service create --name web nginx' }],
  events: [{ title, run: 'docker service scale web=2', wait: 5 * second }],
};
lab.input({ type: 'drill', drill });
await advanceTo(lab, Infinity, () => lab.drill?.view.end !== undefined);
const script = lab.script();
const [openedAt, end] = [lab.drill!.view.openedAt!, lab.drill!.view.end!.at];
const start: ScriptMoment = { script, until: openedAt + 2 * second };

/** An emulator that has no lab of its own, and the parts that it has sent. */
function emulator(of: Script = script) {
  const local = openLocalLab();
  const parts: FromLab[] = [];
  local.listen((message) => message.type === 'recording' && parts.push(message));
  const port: LabPort = { ...local, listen: (listener) => local.listen((message) => listener(plain(message))) };
  return { port, parts, run: runWithoutLab(of.header, port) };
}

test('a recording has what a replay of the script shows, and the history from before the drill', async () => {
  const recording = new DrillRecording(start);
  await recording.record(emulator().run, () => true);
  const run = recording.run.value!;
  expect(run).toMatchObject({ from: openedAt, until: end, isComplete: true });
  expect(recording.hasDiverged.value).toBe(false);

  const replay = createLab(script.header);
  const history = new HistoryRecorder();
  history.noteView(replay.view());
  replay.output.subscribe(({ type }) => type === 'patch' && history.noteView(replay.view()));
  replay.replay(script.lines);
  for (const at of [openedAt, openedAt + 7 * second, end]) {
    await advanceTo(replay, at);
    const details = Object.fromEntries(diagramNames.map((name) => [name, readDetails(replay.cluster, name)]));
    expect(plain(run.momentAt(at))).toEqual(plain({ view: replay.view(), details }));
    expect(plain(run.historyAt(at))).toEqual(plain(history));
  }
  const { from: created } = history.tasks[0]!.phases[0]!;
  expect(created).toBeLessThan(openedAt);
  expect(run.momentAt(created)).toMatchObject({ view: { clock: { now: created } }, details: { replicas: {} } });
});

test('it begins with the first moment to show, waits while nobody watches, and is only made once', async () => {
  const { run, parts } = emulator();
  const recording = new DrillRecording(start, end);
  await recording.record(run, () => parts.length === 0);
  expect(recording.run.value).toMatchObject({ recordedUntil: start.until, until: end, isComplete: false });
  await Promise.all([recording.record(run, () => true), recording.record(run, () => true)]);
  await recording.record(run, () => true);
  expect(recording.run.value).toMatchObject({ recordedUntil: end, isComplete: true });
  expect(parts).toHaveLength(1 + Math.ceil((end - start.until) / (5 * second)));
});

test('the way through a long script is reported, and is only gone while somebody watches', async () => {
  const long = createLab(script.header);
  await runCommand(long, script.header.topology.hosts[0]!.name, 'for i in $(seq 4000); do sleep 0.01; done');
  long.input({ type: 'drill', drill: { ...drill, before: [], events: [], port: 1 } });
  const { run, parts } = emulator();
  const recording = new DrillRecording({ script: long.script(), until: long.now });
  await recording.record(run, () => parts.length === 0);
  expect(recording.run.value).toBeUndefined();
  expect(recording.approach.value).toBeGreaterThan(0);
  expect(recording.approach.value).toBeLessThan(1);
  await recording.record(run, () => true);
  expect(recording.run.value?.isComplete).toBe(true);
});

test('it starts over if a new test has made the emulator forget it', async () => {
  const { run, port, parts } = emulator();
  const recording = new DrillRecording(start, end);
  await recording.record(run, () => parts.length === 0);
  port.post({ type: 'input', input: { type: 'drill.request' } });
  await recording.record(run, () => true);
  expect(parts[1]).toEqual(parts[0]);
  expect(recording.run.value!.momentAt(end).view.drill).toEqual(plain(lab.drill!.view));
});

test('a link may open at any moment, and may be of another version', async () => {
  const header = { ...script.header, emulator: '0.0.1' };
  for (const until of [script.lines.at(-1)!.at, end + 60 * second]) {
    const recording = new DrillRecording({ script: { ...script, header }, until });
    await recording.record(emulator().run, () => true);
    expect(recording.run.value).toMatchObject({ from: openedAt, until: end });
    expect(recording.hasDiverged.value).toBe(true);
  }
});

test('a drill whose site never opens is recorded as its last moment', async () => {
  const last = { ...script.lines.at(-1)!, input: { type: 'drill', drill: { ...drill, port: 1 } } } as const;
  const recording = new DrillRecording({ ...start, script: { ...script, lines: script.lines.with(-1, last) } });
  await recording.record(emulator().run, () => true);
  const run = recording.run.value!;
  expect(run.momentAt(run.from).view.drill?.end).toEqual({ at: run.until, failure: 'refused' });
});

test('it fails when its emulator does, and can be tried again', async () => {
  const listen = vi.fn<LabPort['listen']>();
  const broken = runWithoutLab(script.header, { post: () => undefined, listen });
  const recording = new DrillRecording(start);
  const done = recording.record(broken, () => true);
  listen.mock.calls[0]![0]({ type: 'failed', message: 'no worker', missing: true });
  await done;
  expect(recording.hasFailed.value).toBe(true);
  await recording.record(emulator().run, () => true);
  expect([recording.hasFailed.value, recording.run.value?.isComplete]).toEqual([false, true]);
});

test('Why? is answered about any moment of the script, in any order', async () => {
  const { run } = emulator();
  const tasksAt = async (until: number): Promise<unknown> =>
    (await run.explainAt({ script, until }, { about: 'name', name: 'web' }))?.claim?.outcome.details;
  const [early, late] = [await tasksAt(openedAt), await tasksAt(end)];
  expect(early).toBeDefined();
  expect(late).not.toEqual(early);
  expect(await tasksAt(openedAt)).toEqual(early);

  const moment = { script, until: end };
  const { claim } = (await run.explainAt(moment, { about: 'name', name: 'web' }))!;
  expect(await run.testAt(moment, claim!)).toHaveLength(claim!.blamed.length);
});

test('Why? reports how far it has replayed, can be stopped, and answers the next question', async ({
  onTestFinished,
}) => {
  // Every slice is over after a few events, however fast the machine is.
  let now = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => ++now);
  onTestFinished(() => clock.mockRestore());
  const { run } = emulator();
  const ask = () => run.explainAt({ script, until: end }, { about: 'name', name: 'web' });
  const progress = new AnswerProgress();
  progress.follow(run);
  const stopped = ask();
  await new Promise((resolve) => progress.share.subscribe((share) => share && resolve(share)));
  expect(progress.share.value).toBeLessThan(1);
  progress.stop();
  expect(await stopped).toBeUndefined();
  clock.mockRestore();
  expect(await ask()).toHaveProperty('claim');
});

test("a question about a replay and one about the page's own lab don't cancel each other", async ({
  onTestFinished,
}) => {
  const { run, port } = emulator();
  onTestFinished(() => port.close());
  port.post({ type: 'create', header: script.header, rate: 0 });
  const question = { about: 'name', name: 'web' } as const;
  const aboutReplay = run.explainAt({ script, until: openedAt }, question);
  const aboutLab = new Promise((resolve) =>
    run.await((each) => each.type === 'explain.done' && each.id === 1, resolve),
  );
  port.post({ type: 'explain', id: 1, question });
  expect(await aboutLab).toHaveProperty('chain');
  expect(await aboutReplay).toHaveProperty('claim');
});
