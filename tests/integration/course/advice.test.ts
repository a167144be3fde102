import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

/* Advice that would harm a real swarm must not come back in any text that people copy from. */

const lines = globSync(['README.md', '{content,docs,starter,examples}/**/*.{md,mdx}']).flatMap((path) =>
  readFileSync(path, 'utf8')
    .split('\n')
    .map((line) => `${path}: ${line}`),
);

test.each([
  ["opens the swarm's ports to everyone", /ufw allow (?!from)[\d,]*(2377|4789|7946)/],
  ['tells anyone to stay on a patch release', /stay on \d+\.\d+\.\d+|\d+\.\d+\.\d+[을를] 쓰세요/i],
])('no text %s', (_, harmful) => {
  expect(lines.length).toBeGreaterThan(1000);
  expect(lines.filter((line) => harmful.test(line))).toEqual([]);
});
