import { expect, test } from 'vitest';
import { furthestRevision } from '../../../src/lessons/model/revisions.ts';
import { mergeProgress, newProgress } from '../../../src/lessons/model/progress.ts';
import { lab, mistakesOf, readSample } from './sample.ts';

const changed = `${lab}revisions:
  - [create, inspect]
removed:
  inspect:
    title: Inspect it
    checks:
      - { service: web }
    replacedBy: create
    movedTo: scaling#create
`;

test('a lesson keeps its earlier revisions and removed steps', async () => {
  const { lesson } = await readSample({ 'scaling/lab.yaml': changed });
  expect(lesson).toMatchObject({
    revisions: [['create', 'inspect']],
    removed: [{ id: 'inspect', title: { ko: 'Inspect it' }, movedTo: { lesson: 'scaling', step: 'create' } }],
  });
  expect(lesson.removed![0]!.checks).toHaveLength(1);
});

test.each([
  ['[create, inspect]', '[create, inspect, gone]', /:11: .*no longer has the step "gone"/],
  ['[create, inspect]', '[create]', /Add the list of steps that had "inspect"/],
  ['replacedBy: create', 'replacedBy: craete', /:17: There is no step "craete". Did you mean "create"\?/],
  ['scaling#create', 'scaling', /:18: .*must name a lesson and a step/],
  ['scaling#create', 'scaling#gone', /has moved to scaling#gone, but the course has no such step/],
])('%s changed to %s is reported', async (from, to, message) => {
  expect(await mistakesOf({ 'scaling/lab.yaml': changed.replace(from, to) })).toEqual([expect.stringMatching(message)]);
});

test('a shorter, earlier revision counts only for those who began it', () => {
  const revisions = [['a'], ['a', 'b']];
  expect(furthestRevision(revisions, ['a'], 1)).toBe(1);
  expect(furthestRevision(revisions, ['a'], 2)).toBe(2);
  expect(furthestRevision(revisions, ['a'])).toBe(2);
});

test('merged progress began in the earlier of two revisions', () => {
  const first = { ...newProgress('scaling'), steps: { a: 'solved' } } as const;
  const second = { ...first, revision: 2 };
  expect([mergeProgress(first, second).revision, mergeProgress(second, first).revision]).toEqual([
    undefined,
    undefined,
  ]);
  expect(mergeProgress(second, newProgress('scaling')).revision).toBe(2);
});
