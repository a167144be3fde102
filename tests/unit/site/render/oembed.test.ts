import { expect, test } from 'vitest';
import { oembed } from '../../../../src/site/render/oembed.ts';
import { readLesson } from '../../../content.ts';

const nodes = await readLesson('nodes');

test('WordPress finds a quotation before the frame, which fits every column', () => {
  const { html } = oembed(nodes, 'en', new URL('https://learn.example/swarm/'));
  expect(html).toMatch(
    /^<blockquote><a href="https:\/\/learn\.example\/swarm\/en\/nodes\/">[^<]+<\/a><\/blockquote><iframe /,
  );
  expect(html).toContain('width="100%"');
  expect(html).toContain('max-width:100%');
});
