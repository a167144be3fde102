import fc from 'fast-check';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Activity } from '../../../src/embed/scorm/activity.ts';
import { Session } from '../../../src/embed/scorm/session.ts';
import { Moodle } from './moodle.ts';

const steps = ['one', 'two', 'three', 'four'];

function visit(moodle: Moodle, lesson = 'lesson') {
  const page = { warns: false };
  const session = new Session(moodle.launch(lesson), (isSaved) => (page.warns = !isSaved));
  return { page, activity: new Activity(session, { steps, unchecked: [] }) };
}

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test('a score that was lost on the way arrives before the warning goes', () => {
  const moodle = new Moodle();
  const { page, activity } = visit(moodle);
  moodle.connects = () => false;
  activity.solved('one', false);
  vi.advanceTimersByTime(30_000);
  expect(page.warns).toBe(true);
  moodle.connects = () => true;
  vi.runAllTimers();
  expect(page.warns).toBe(false);
  expect(moodle.stored['lesson']).toMatchObject({ 'cmi.core.score.raw': '25', 'cmi.suspend_data': '1 one' });
});

test('new opening steps count for a newcomer, but not for someone who began without them', () => {
  const moodle = new Moodle();
  const revised = (lesson: string) =>
    new Activity(new Session(moodle.launch(lesson), () => undefined), {
      steps: ['opening', ...steps],
      unchecked: [],
      revisions: [steps],
    });
  visit(moodle, 'earlier').activity.solved('one', false);
  for (const lesson of ['earlier', 'newcomer']) for (const step of steps) revised(lesson).solved(step, false);
  expect(moodle.stored).toMatchObject({
    earlier: { 'cmi.core.lesson_status': 'completed', 'cmi.core.score.raw': '100' },
    newcomer: { 'cmi.core.lesson_status': 'incomplete', 'cmi.core.score.raw': '80' },
  });
});

test('whichever requests are lost, the server has everything unless the page warns', () => {
  fc.assert(
    fc.property(fc.array(fc.boolean(), { maxLength: 30, size: 'max' }), (arrivals) => {
      const [steady, flaky] = [new Moodle(), new Moodle()];
      const left = [...arrivals];
      flaky.connects = () => left.shift() ?? true;
      const visits = [visit(steady), visit(flaky)] as const;
      const record = ({ stored }: Moodle) => ({ ...stored['lesson'], 'cmi.core.session_time': '' });
      for (const step of steps) {
        for (const { activity } of visits) activity.opened(step);
        for (const { activity } of visits) activity.solved(step, step === 'two');
        if (!visits[1].page.warns) expect(record(flaky)).toEqual(record(steady));
        vi.advanceTimersByTime(10_000);
      }
      vi.runAllTimers();
      expect(visits[1].page.warns).toBe(false);
      expect(record(flaky)).toEqual(record(steady));
      expect(record(flaky)).toMatchObject({ 'cmi.core.score.raw': '88', 'cmi.core.lesson_status': 'completed' });
    }),
  );
});

test('the next visit completes a record that a retry has left half-way, and never lowers a score', () => {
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

test('only "Learning objects" tells one finished lesson from a finished course, as the manual says', () => {
  const moodle = new Moodle();
  const [first] = ['a', 'b', 'c', 'd'].map((lesson) => visit(moodle, lesson).activity);
  for (const step of steps) first!.solved(step, false);
  expect(moodle.grades).toEqual({ learningObjects: 1, highest: 100, average: 100, sum: 100 });
});
