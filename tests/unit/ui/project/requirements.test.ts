import { expect, test } from 'vitest';
import type { DrillReport } from '../../../../src/lab/index.ts';
import type { Judgement } from '../../../../src/lessons/checks/predicate.ts';
import { drillOf } from '../../../../src/lessons/model/drills.ts';
import { drillToPlay, obstacleIn, requirementsOf } from '../../../../src/ui/project/requirements.ts';
import { readLesson } from '../../../support/content.ts';

const { checks: all } = (await readLesson('shop-releases')).steps[0]!;
const drill = { ...all.find(drillOf)!, taughtIn: ['scaling', 'stacks'] };
const step = { checks: [all.find((check) => !drillOf(check))!, drill, drill, drill] };
const message = { en: 'No.', ko: '아니요.' };
const verdict = (met: boolean, report: Partial<DrillReport>): Judgement => ({
  met,
  ...(!met && { message }),
  result: { drill: { end: { at: 2 }, ...report } as DrillReport },
});
const [passed, failed] = [verdict(true, { openedAt: 1 }), verdict(false, { openedAt: 1 })];
const rowsOf = (...drills: Judgement[]) =>
  requirementsOf(step, ['stack', 'good', 'bad', 'power'], [{ met: true }, ...drills], 'en');

test("a file that can't be deployed is one failure, and no lesson is blamed for it", () => {
  const refused = verdict(false, { failed: { title: message, lines: [] } });
  const rows = rowsOf(refused, refused, refused);
  expect(rows.map(({ state }) => state)).toEqual(['met', 'failed', 'open', 'open']);
  expect(rows[1]).toMatchObject({ reason: 'No.', taughtIn: [] });
  expect(obstacleIn(rows)).toBe(rows[1]);
  expect(obstacleIn(rowsOf(passed, refused, passed))).toBeUndefined();
});

test("a site that doesn't work at the start isn't blamed on the first check, unless only its text is missing", () => {
  const obstacleFor = (failure: string) => {
    const closed = verdict(false, { end: { at: 2, failure } });
    return obstacleIn(rowsOf(closed, closed, closed));
  };
  expect(obstacleFor('error')).toMatchObject({ reason: 'No.' });
  expect(obstacleFor('wrong page')).toBeUndefined();
});

test("a failed command's output is shown where the reason doesn't already quote all of it", () => {
  const outputOf = (lines: string[], timeout?: number) =>
    rowsOf(verdict(false, { failed: { title: message, lines, ...(timeout && { timeout }) } }))[1]!.output;
  expect(outputOf(['no such container', 'pulled'])).toBe('no such container\npulled');
  expect(outputOf(['no such container'])).toBeUndefined();
  expect(outputOf(['waiting'], 1)).toBe('waiting');
  expect(outputOf([''], 1)).toBeUndefined();
});

test("the drill that plays is the first that didn't pass last time", () => {
  const now = rowsOf(passed, passed, passed);
  expect(drillToPlay(now)?.words).toBe('good');
  expect(drillToPlay(now, rowsOf(passed, failed, failed))?.words).toBe('bad');
  expect(drillToPlay(now, now)?.words).toBe('good');
});

test('failures in a row that lead to the same lessons list them once, at the end', () => {
  const linkCounts = (...drills: Judgement[]) => rowsOf(...drills).map(({ taughtIn }) => taughtIn.length);
  expect(linkCounts(failed, failed, failed)).toEqual([0, 0, 0, 2]);
  expect(linkCounts(failed, passed, failed)).toEqual([0, 2, 0, 2]);
});
