import { expect, test } from 'vitest';
import { oembed } from '../../../../src/site/render/oembed.ts';
import { readLesson } from '../../../support/content.ts';

const nodes = await readLesson('nodes');

test('WordPress finds a quotation before the frame, which fits every column', () => {
  const { html } = oembed(nodes, 'en', new URL('https://learn.example/swarm/'));
  expect(html).toMatch(
    /^<blockquote><a href="https:\/\/learn\.example\/swarm\/en\/nodes\/">[^<]+<\/a><\/blockquote><iframe /,
  );
  expect(html).toContain('width="100%"');
  expect(html).toContain('max-width:100%');
});

test("a challenge's quotation links to its page, and its frame has room for the symptom", () => {
  const { html, height } = oembed(
    { ...nodes, id: 'ghosts', kind: 'challenge' },
    'en',
    new URL('https://learn.example/'),
  );
  expect(html).toContain('<a href="https://learn.example/en/challenges/ghosts/">');
  expect(html).toContain('<iframe src="https://learn.example/embed/v1/en/ghosts/?text=full"');
  expect(height).toBeGreaterThan(oembed(nodes, 'en', new URL('https://learn.example/')).height);
});
