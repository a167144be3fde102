import { randomBytes } from 'node:crypto';
import { course } from '../src/course/built-in.ts';
import { day } from '../src/features/classroom/model/term.ts';
import { labBody } from '../src/features/classroom/model/work/entries.ts';
import type { Classes } from '../src/features/classroom/server/classes.ts';
import { statement } from '../src/features/classroom/server/database.ts';
import { assign } from '../src/features/classroom/server/marks/assignments.ts';
import { storeWork } from '../src/features/classroom/server/people/work.ts';
import { headerFor } from '../src/lessons/model/starts.ts';

const lessons = course.lessons.slice(0, 24);

/** Solves every step. Nothing replays these labs, so random text of their usual size stands in for them. */
async function study(classes: Classes, code: string): Promise<void> {
  const { token } = await classes.join(code, { name: '', language: 'en' });
  for (const [i, lesson] of lessons.entries()) {
    const [header, solved] = [headerFor(lesson), lesson.steps.map(({ id }) => id)];
    const command = 'docker service update --image nginx:1.27 --update-delay 10s web';
    const standing = { lesson: lesson.id, step: solved.at(-1)!, solved, hints: 2, command };
    const lines = { header, first: 0, count: 0, since: header.start, now: header.start, lines: '' };
    await classes.save(token, { batch: i + 1, lab: i + 1, ...lines, standing, hand: false, agreed: false }, 0);
    const entries = solved.map((step) => ({
      name: `solved ${lesson.id}/${step}`,
      version: 0,
      body: labBody(1, randomBytes(2_000).toString('base64url')),
    }));
    await storeWork(
      classes.database,
      token,
      entries,
      Date.now() - Math.round((84 - 3.5 * i + 6 * Math.random()) * day),
    );
  }
}

/** A class after twelve weeks with two lessons each, whose work is all graded. */
export async function taughtClass(classes: Classes, learners: number): Promise<{ code: string; key: string }> {
  const { database, findLesson } = classes;
  const { code, key } = await classes.create({ keepDays: 7 });
  for (const [i, { id }] of lessons.entries())
    await assign(database, code, { item: id, due: Date.now() - (85 - 3.5 * i) * day }, findLesson);
  await Promise.all(Array.from({ length: learners }, () => study(classes, code)));
  await database.write([
    statement(
      `UPDATE submissions SET result = '{"verdict":"resolved","solved":["' || part || '"],"fingerprint":"' || substr(id, 1, 27) || '"}'`,
    ),
  ]);
  return { code, key };
}
