import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { KeyValueStore } from '../../../src/client/storage/backend.ts';
import { MemoryBackend } from '../../../src/client/storage/memory.ts';
import { Moodle, type MoodlePage } from './moodle.ts';
import { steps, visitIn, type Visit } from './scorm-visit.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers().unstubAllGlobals());

const pathOf = (upload: number, revision: number, lesson = 'lesson'): string =>
  `/pluginfile.php/${upload}/mod_scorm/content/${revision}/${lesson}.html`;
const path = pathOf(7, 1);

/** Solves steps during an outage, and leaves before it ends. The solution of step two is shown. */
function leaveOffline(solved: readonly string[]): { moodle: Moodle; player: MoodlePage; values: KeyValueStore } {
  const [moodle, { values }] = [new Moodle(), new MemoryBackend()];
  const player = moodle.launch('lesson');
  const { activity } = visitIn(player, { values, path });
  moodle.connects = () => false;
  for (const step of solved) activity.solved(step, step === 'two');
  activity.session.finish();
  moodle.connects = () => true;
  return { moodle, player, values };
}

test.each(['moodle', 'player'] as const)('the next launch from the same %s sends what was left unsent', (from) => {
  const left = leaveOffline(steps);
  const { moodle, values } = left;
  expect(moodle.grades.highest).toBe(0);
  visitIn(left[from].launch('lesson'), { values, path });
  expect(moodle.grades).toMatchObject({ highest: 88, learningObjects: 1 });
  expect(moodle.stored['lesson']!['cmi.suspend_data']).toBe('1 one two* three four');
  expect(values.keys()).toEqual([]);
});

test.each([
  [['one', 'three'], { solved: 2, isComplete: false }],
  [steps, { solved: 4, isComplete: true }],
])('after the unsent steps %j, later visits open where the learner got to', (solved, summary) => {
  const { moodle, values } = leaveOffline(solved);
  moodle.stored['lesson']!['cmi.core.lesson_location'] = 'two';
  for (let visit = 0; visit < 2; visit++) {
    const { activity } = visitIn(moodle.launch('lesson'), { values, path });
    expect([activity.stepToOpen, activity.atLaunch]).toEqual(['four', summary]);
  }
});

test('unsent steps go to no other learner, lesson or upload, but outlast an update of the package', () => {
  const { moodle, values } = leaveOffline(['one']);
  const neighbour = new Moodle('joon');
  visitIn(neighbour.launch('lesson'), { values, path });
  visitIn(moodle.launch('other lesson'), { values, path: pathOf(7, 1, 'other') });
  visitIn(moodle.launch('other upload'), { values, path: pathOf(8, 1) });
  expect([neighbour.grades.sum, moodle.grades.sum]).toEqual([0, 0]);
  expect(visitIn(moodle.launch('lesson'), { values, path: pathOf(7, 2) }).activity.stepToOpen).toBe('two');
  expect(moodle.grades.sum).toBe(25);
});

test('they add to what was achieved elsewhere meanwhile, and lower nothing', () => {
  const { moodle, values } = leaveOffline(['one', 'two']);
  const better = { 'cmi.core.score.raw': '100', 'cmi.core.lesson_status': 'passed' };
  moodle.stored['lesson'] = { ...better, 'cmi.suspend_data': '1 one* two three* four' };
  visitIn(moodle.launch('lesson'), { values, path });
  expect(moodle.stored['lesson']).toMatchObject({ ...better, 'cmi.suspend_data': '1 one two three* four' });
});

test('a step from a tab that has lost its sign-in is kept, whatever other tabs save', () => {
  const [moodle, { values }] = [new Moodle(), new MemoryBackend()];
  const open = (): Visit => visitIn(moodle.launch('lesson'), { values });
  const stale = open();
  moodle.signIn++;
  const fresh = open();
  stale.activity.solved('one', false);
  fresh.activity.solved('two', false);
  open();
  expect(moodle.grades.highest).toBe(50);
});

test('a saved result leaves nothing in the browser', () => {
  const [player, { values }] = [new Moodle().launch('lesson'), new MemoryBackend()];
  const { activity } = visitIn(player, { values });
  activity.solved('one', false);
  player.isClosing = true;
  activity.session.finish();
  expect(values.keys()).toEqual([]);
});

const blocked: KeyValueStore = {
  ...new MemoryBackend().values,
  set: () => {
    throw new Error('blocked');
  },
};

test.each([
  ['storage is blocked', 'mina', blocked],
  ['the learner has no ID', '', new MemoryBackend().values],
])('if %s, the page says that nothing is kept, and goes on trying', (_, learner, values) => {
  const moodle = new Moodle(learner);
  const { page, activity } = visitIn(moodle.launch('lesson'), { values });
  moodle.connects = () => false;
  activity.solved('one', false);
  expect(page.state).toBe('unsaved');
  moodle.connects = () => true;
  vi.runAllTimers();
  expect([page.state, moodle.grades.highest]).toEqual(['saved', 25]);
});

test.each([
  ['{"progress":"1 one two*","unsent":true}', 38],
  ['{"progress":"1 one two*","unsent":false}', 0],
  ['{"progress":7,"unsent":true}', 0],
  ['{', 0],
])('with the stored copy %s, a new attempt begins at %i', (stored, score) => {
  const [moodle, { values }] = [new Moodle(), new MemoryBackend()];
  values.set('swarmbox:scorm:2f286bf9a76ad08e590a5057547e80eb47d9b200122a056236a7afce39e28135:visit', stored);
  visitIn(moodle.launch('lesson'), { values });
  expect(moodle.grades.highest).toBe(score);
});

test.each([
  [false, 'kept'],
  [true, 'saved'],
])('an unknown LMS that claims success gets the result at the next launch (online: %s)', (onLine, state) => {
  const [server, { values }] = [new Moodle(), new MemoryBackend()];
  const open = (): Visit => visitIn({ API: server.launch('lesson').API }, { values });
  const { page, activity } = open();
  vi.stubGlobal('navigator', { onLine });
  server.connects = () => false;
  activity.solved('one', false);
  expect(page.state).toBe(state);
  server.connects = () => true;
  open();
  expect(server.grades.highest).toBe(25);
});
