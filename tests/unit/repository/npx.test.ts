import { globSync, readFileSync, statSync } from 'node:fs';
import { expect, it } from 'vitest';

/* Where our package isn't installed, npx without `--no` downloads and runs whichever package has the name on npm. */

/** `npx` or `npm exec`, its options, and our name. A path to the package file is something else. */
const invocation = /\b(?:npx|npm\s+(?:exec|x))((?:[\s\\]+-[\w=-]*)*)[\s\\]+swarmbox(?![\w/-])/g;

const unsafeIn = (text: string): string[] =>
  [...text.matchAll(invocation)].filter(([, options]) => !/\s--no(?!\S)/.test(options!)).map(([found]) => found);

it.each(['npx swarmbox', 'npx -y swarmbox@latest', 'npx --no-color -- swarmbox', 'npm exec swarmbox', 'npx\nswarmbox'])(
  'finds %j',
  (command) => expect(unsafeIn(`Run \`${command} test\`.`)).toHaveLength(1),
);

it('shows no page, message or template that runs swarmbox through npx without --no', () => {
  const shipped = '{bench,content,deploy,docs,examples,public,scripts,src,starter}/**/{.,}*';
  const files = globSync(['*.md', shipped], { exclude: ['**/node_modules'] }).filter((path) => statSync(path).isFile());
  expect(files).toEqual(
    expect.arrayContaining(['README.md', 'src/bin/commands/new.ts', 'starter/_github/workflows/pages.yml']),
  );
  expect(files.flatMap((file) => unsafeIn(readFileSync(file, 'utf8')).map((found) => `${file}: ${found}`))).toEqual([]);
});
