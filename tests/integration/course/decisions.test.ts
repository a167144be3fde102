import { expect, it } from 'vitest';
import { course } from '../../../src/course/built-in.ts';
import { buttonSteps } from './decisions.ts';

it.each([
  ['the first part', course.parts[0]!.lessons, 2 / 3],
  ['the core route', course.core!, 1 / 3],
])('%s leaves enough decisions to the learner', (_, lessons, most) => {
  const { buttons, all } = buttonSteps(lessons);
  expect(buttons / all).toBeLessThanOrEqual(most);
});
