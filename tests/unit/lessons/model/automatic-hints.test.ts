import { expect, test } from 'vitest';
import { readLessonFolder } from '../../../../src/course/read/lesson-folder.ts';
import { MemoryFolder } from '../../../../src/course/files/memory-folder.ts';
import { readExercise, type Exercise } from '../../../../src/lessons/formats/exercise/index.ts';
import { fullBuilder } from '../../../../src/lessons/formats/full-builder.ts';
import { commandsOfStep } from '../../../../src/lessons/model/document.ts';
import { hintsOf } from '../../../../src/lessons/model/hints.ts';

const deploy = 'docker stack deploy -c shop.yml shop';
const folder = new MemoryFolder('notes', [
  ['en.md', `## A\n~~~yaml title="shop.yml"\nservices: {}\n~~~\n\n~~~sh\n${deploy}\n~~~`],
  ['lab.yaml', 'steps: { a: { checks: [{ service: shop_web, running: 1 }] } }'],
]);
const { data, documents } = readLessonFolder(folder, { number: 1 });
const lesson = fullBuilder().lesson(data);
const step = lesson.steps[0]!;
const shown = commandsOfStep(documents.en.steps[0]!).map(({ line }) => line);

test('commands that the step shows have no blanks', () => {
  const [first, second] = hintsOf(lesson, step, shown);
  expect(first).toHaveProperty('text.en', expect.stringMatching(/in order.*save `shop.yml`/));
  expect(second).toMatchObject({ commands: shown.map((line) => ({ line })) });
});

test('nor has a login whose password the solution adds', () => {
  const line = 'docker login r.example -u me -p pw';
  const [, second] = hintsOf(lesson, { ...step, solution: [line] }, ['docker login r.example']);
  expect(second).toMatchObject({ commands: [{ line }] });
});

test('other commands are named first, and then have blanks', () => {
  const [first, second] = hintsOf(lesson, step, []);
  expect(first).toHaveProperty('text.en', expect.stringContaining('`docker stack deploy`.'));
  expect(second).toMatchObject({ commands: [{ line: shown[0] }, { line: 'docker stack deploy -c ___ ___' }] });
});

test("an author's hint stays", () => {
  const hint = { en: 'Look.', ko: '보세요.' };
  const exercise = readExercise(JSON.stringify({ steps: [{ title: 'A', hint, solution: [deploy] }] })) as Exercise;
  expect(hintsOf(exercise.lesson, exercise.lesson.steps[0]!, shown)[0]).toEqual({ level: 1, text: hint });
});
