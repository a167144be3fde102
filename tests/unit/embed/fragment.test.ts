import { expect, test } from 'vitest';
import { unpack } from '../../../src/ui/embedded/fragment.ts';
import { headerFor } from '../../../src/lessons/index.ts';
import { readExercise } from '../../../src/lessons/formats/exercise/index.ts';
import { toBase64 } from '../../../src/sharing/base64.ts';
import { exerciseFragment, exerciseIn } from '../../../src/sharing/exercise-address.ts';
import { toText } from '../../../src/sharing/index.ts';
import { packedIn } from '../../../src/ui/embedded/lab-address.ts';

const step = {
  title: 'Run six tasks',
  text: 'The shop is busy. Give `shop` six tasks. '.repeat(20),
  checks: [{ service: 'shop', running: 6 }],
  solution: ['docker service scale shop=6'],
};
const json = JSON.stringify({ title: 'Scale the shop', steps: [step, { ...step, id: 'again' }] });
const exercise = readExercise(json);
if ('mistakes' in exercise) throw new Error(JSON.stringify(exercise.mistakes));
const header = headerFor(exercise.lesson);
const lab = { script: { header, lines: [] }, until: header.start };

test('a lab in an address has its exercise, compressed with the rest', async () => {
  const packed = await toText({ ...lab, exercise: json });
  expect(packed.length).toBeLessThan(1000);
  expect(await unpack(packedIn(`#lab=${packed}`)!)).toEqual({ ...lab, exercise: json });
});

test('addresses of the first release open, with the exercise after a dot', async () => {
  const packed = `${await toText(lab)}.${toBase64(new TextEncoder().encode(json))}`;
  expect(await unpack(packedIn(`#lab=${packed}`)!)).toEqual({ ...lab, exercise: json });
});

test('an exercise fits into an address of its own; a damaged one is refused', async () => {
  const fragment = await exerciseFragment(json);
  expect(fragment).toMatch(/^#exercise=1[\w-]+$/);
  expect(await exerciseIn(fragment)).toBe(json);
  expect(await exerciseIn('#text')).toBeUndefined();
  await expect(exerciseIn(fragment.slice(0, -20))).rejects.toThrow();
});
