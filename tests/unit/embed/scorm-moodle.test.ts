import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Moodle, site } from './moodle.ts';
import { steps, visitIn, type Visit } from './scorm-visit.ts';

const visit = (moodle: Moodle, lesson = 'lesson'): Visit => visitIn(moodle.launch(lesson));

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test('a score that was lost on the way arrives before the warning goes', () => {
  const moodle = new Moodle();
  const { page, activity } = visit(moodle);
  moodle.connects = () => false;
  activity.solved('one', false);
  vi.advanceTimersByTime(30_000);
  expect(page.state).toBe('kept');
  moodle.connects = () => true;
  vi.runAllTimers();
  expect(page.state).toBe('saved');
  expect(moodle.stored['lesson']).toMatchObject({ 'cmi.core.score.raw': '25', 'cmi.suspend_data': '1 one' });
});

test('leaving right after an outage sends the result, and leaves Moodle’s page as it was', () => {
  const moodle = new Moodle();
  const player = moodle.launch('lesson');
  const { DoRequest } = player;
  const { activity } = visitIn(player);
  moodle.connects = () => player.isClosing;
  for (const step of steps) activity.solved(step, false);
  player.isClosing = true;
  activity.session.finish();
  expect(moodle.grades).toMatchObject({ highest: 100, learningObjects: 1 });
  expect(player.DoRequest).toBe(DoRequest);
});

test('a lost sign-in is noticed in a course’s second lesson too', () => {
  const moodle = new Moodle();
  const { page, activity } = visitIn(moodle.launch('first').launch('second'));
  moodle.signIn++;
  activity.solved('one', false);
  expect(page.state).toBe('kept');
});

test.each([
  ['has been signed out', { isSignedIn: false }],
  ['has signed in again elsewhere', { signIn: 2 }],
])('once the learner %s, nothing more is sent, and signing in leads to the lesson', (_, change) => {
  const moodle = new Moodle();
  const { api, page, activity } = visit(moodle);
  Object.assign(moodle, change);
  const receive = vi.spyOn(moodle, 'receive');
  for (const step of steps) activity.solved(step, false);
  expect(vi.getTimerCount()).toBe(0);
  activity.session.finish();
  expect(receive).toHaveBeenCalledOnce();
  const lesson = `${site}/mod/scorm/player.php?a=7&scoid=lesson`;
  expect([page.state, api.signInAddress]).toEqual(['kept', lesson]);
  expect(moodle.returnAddress).toBe(moodle.isSignedIn ? undefined : lesson);
});

test('if Moodle leaves for its sign-in page by itself, that leads back to the lesson too', () => {
  const moodle = new Moodle();
  const player = moodle.launch('lesson');
  const { activity } = visitIn(player);
  moodle.isSignedIn = false;
  const destination = { url: `${site}/login/index.php` };
  player.navigation.dispatchEvent(Object.assign(new Event('navigate'), { destination }));
  player.isClosing = true;
  activity.session.finish();
  expect(moodle.returnAddress).toBe(`${site}/mod/scorm/player.php?a=7&scoid=lesson`);
});

test.each([404, 503, '<p>Maintenance'])('the answer %s is an outage, not a lost sign-in', (answer) => {
  const moodle = new Moodle();
  const { activity } = visit(moodle);
  vi.spyOn(moodle, 'receive').mockReturnValueOnce(answer);
  activity.solved('one', false);
  vi.runAllTimers();
  expect(moodle.grades.highest).toBe(25);
});

test('new opening steps count for a newcomer, but not for someone who began without them', () => {
  const moodle = new Moodle();
  const revised = (lesson: string) =>
    visitIn(moodle.launch(lesson), {}, { steps: ['opening', ...steps], unchecked: [], revisions: [steps] }).activity;
  visit(moodle, 'earlier').activity.solved('one', false);
  for (const lesson of ['earlier', 'newcomer']) for (const step of steps) revised(lesson).solved(step, false);
  expect(moodle.stored).toMatchObject({
    earlier: { 'cmi.core.lesson_status': 'completed', 'cmi.core.score.raw': '100' },
    newcomer: { 'cmi.core.lesson_status': 'incomplete', 'cmi.core.score.raw': '80' },
  });
});

test('whichever requests are lost, the server has everything unless the page warns', async () => {
  await fc.assert(
    fc.property(fc.array(fc.boolean(), { maxLength: 30, size: 'max' }), (arrivals) => {
      const [steady, flaky] = [new Moodle(), new Moodle()];
      const left = [...arrivals];
      flaky.connects = () => left.shift() ?? true;
      const visits = [visit(steady), visit(flaky)] as const;
      const record = ({ stored }: Moodle) => ({ ...stored['lesson'], 'cmi.core.session_time': '' });
      for (const step of steps) {
        for (const { activity } of visits) activity.opened(step);
        for (const { activity } of visits) activity.solved(step, step === 'two');
        if (visits[1].page.state === 'saved') expect(record(flaky)).toEqual(record(steady));
        vi.advanceTimersByTime(10_000);
      }
      vi.runAllTimers();
      expect(visits[1].page.state).toBe('saved');
      expect(record(flaky)).toEqual(record(steady));
      expect(record(flaky)).toMatchObject({ 'cmi.core.score.raw': '88', 'cmi.core.lesson_status': 'completed' });
    }),
  );
});

test('the next visit completes a record that an earlier release has left half-way, and never lowers a score', () => {
  const moodle = new Moodle();
  moodle.stored['interrupted'] = {
    'cmi.suspend_data': '1 one two three four ',
    'cmi.core.lesson_location': 'four ',
    'cmi.core.score.raw': '99.99',
    'cmi.core.lesson_status': 'incomplete',
  };
  expect(visit(moodle, 'interrupted').activity.stepToOpen).toBe('four');
  expect(moodle.stored['interrupted']).toMatchObject({
    'cmi.core.score.raw': '100',
    'cmi.core.lesson_status': 'completed',
  });

  moodle.stored['once shorter'] = { 'cmi.suspend_data': '1 one two', 'cmi.core.score.raw': '100' };
  visit(moodle, 'once shorter').activity.solved('three', false);
  expect(moodle.stored['once shorter']['cmi.core.score.raw']).toBe('100');
});

test('a step counts half after its solution, and in full once it is solved without', () => {
  const moodle = new Moodle();
  const scores = [true, true, false, true].map((wasShown) => {
    visit(moodle).activity.solved('one', wasShown);
    return moodle.grades.highest;
  });
  expect(scores).toEqual([13, 13, 25, 25]);
});

test('with separate activities, only "Learning objects" tells one finished lesson from a finished course', () => {
  const moodle = new Moodle();
  const [first] = ['a', 'b', 'c', 'd'].map((lesson) => visit(moodle, lesson).activity);
  for (const step of steps) first!.solved(step, false);
  expect(moodle.grades).toEqual({ learningObjects: 1, highest: 100, average: 100, sum: 100 });
});

test('two computers that have a lesson open keep each other’s steps, and the score never goes down', () => {
  const moodle = new Moodle();
  const [school, home] = [visit(moodle).activity, visit(moodle).activity];
  for (const step of ['one', 'two', 'three']) home.solved(step, false);
  school.solved('one', true);
  expect(moodle.grades.highest).toBe(75);
  school.solved('four', false);
  expect([moodle.grades.highest, moodle.grades.learningObjects, moodle.newAttempts]).toEqual([100, 1, 0]);
});

test('a result that an outage has held up doesn’t replace a better one from another computer', () => {
  const moodle = new Moodle();
  const [school, home] = [visit(moodle).activity, visit(moodle).activity];
  moodle.connects = () => false;
  school.solved('one', false);
  moodle.connects = () => true;
  for (const step of ['two', 'three']) home.solved(step, false);
  vi.runAllTimers();
  expect(moodle.stored['lesson']).toMatchObject({ 'cmi.core.score.raw': '75' });
});

test.each([{ hidesPreview: true }, { attempt: 2 }])('with %o, no attempt is begun or mixed with another', (setting) => {
  const moodle = new Moodle();
  Object.assign(moodle, setting);
  const { activity, page } = visit(moodle);
  moodle.stored['lesson']!['cmi.suspend_data'] = '1 two';
  activity.solved('one', false);
  expect([activity.progress.solved, page.state, moodle.newAttempts]).toEqual([['one'], 'saved', 0]);
});
