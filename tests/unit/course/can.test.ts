import { expect, test } from 'vitest';
import { readSample, text } from './sample.ts';

test('the front matter can say what the lesson enables a learner to do', async () => {
  const written = text.replace('title: Scaling', 'title: Scaling\ncan: Run more copies of a service');
  expect((await readSample({ 'scaling/en.mdx': written })).document.can).toBe('Run more copies of a service');
  expect((await readSample()).document).not.toHaveProperty('can');
});
