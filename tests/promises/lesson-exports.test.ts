/* oxlint-disable typescript/no-deprecated -- former names are promises too */
import { expect, test } from 'vitest';
import { createLab, type View } from '../../src/lab/index.ts';
import { advanceTo } from '../../src/lab/run/pace.ts';
import { readExercise } from '../../src/lessons/formats/exercise/index.ts';
import * as lessons from '../../src/lessons/index.ts';

/* What the exports of `src/lessons/index.ts` did in version 0.1.0, besides having their names. */

const { cluster, conv, diagnosisMessages, headerFor, LessonBuilder, never, say, seen, text } = lessons;

test('`seen` and `never` keep the description that they were given', () => {
  const what = text('빈 서비스', 'an empty service');
  expect([seen(conv('web'), what).what, never(conv('web'), what).what]).toEqual([what, what]);
});

test('a builder takes checks as lists, also inside each other', () => {
  const builder = new LessonBuilder(lessons);
  expect(builder.check(['both', ['seen', ['conv', 'web', 2]], ['leader']]).name).toBe('seen(conv(web,2))&leader');
  expect(builder.actions([{ until: ['svc', 'web'] as never }])).toMatchObject([{ until: { name: 'svc(web)' } }]);
});

test('the messages of tips call the service S and the host H', () => {
  const filled = diagnosisMessages
    .filter(({ en }) => /^(Docker isn't running on|The image name for) /.test(en))
    .map((message) => say(message, { H: 'alpha', S: 'web' }).en);
  expect(filled).toEqual([expect.stringContaining('running on alpha'), expect.stringContaining('name for web')]);
});

test.each([
  ['=', 1, [false, true]],
  ['<', 1, [true, false]],
  ['>=', 0, [true, true]],
  ['>', 1, [false, false]],
] as const)('autolock %s %i compares 0 for off and 1 for on', async (operator, n, expected) => {
  const lab = createLab(headerFor({ id: 'autolock', start: 'S3' }));
  await advanceTo(lab, lab.now + 30e6);
  const off = lab.view();
  const on = structuredClone(off);
  Object.assign(on.swarm!.spec.EncryptionConfig, { AutoLockManagers: true });

  const step = { title: 'Lock it', checks: [['cluster', 'autolock', operator, n]], solution: ['true'] };
  const exercise = readExercise(JSON.stringify({ steps: [step] }));
  const listed = 'lesson' in exercise ? exercise.lesson.steps[0]!.checks : [];
  const results = [cluster('autolock', operator, n), ...listed].map((check) =>
    [off, on].map((now: View) => check.begin(now)({ now, answers: new Map() }).met),
  );
  expect(results).toEqual([expected, expected]);
});
