import { cpSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { basename, join, relative, resolve } from 'node:path';
import { afterAll, beforeAll, describe, expect, inject, it } from 'vitest';
import { missing } from '../support/missing.ts';
import { createLab } from '../../src/library/index.ts';
import { manualFiles } from '../../src/publish/manual/manual-files.ts';
import { writeFiles } from '../../src/publish/write-site.ts';
import { blocksOf, type Block } from './blocks.ts';
import { User } from './user.ts';

/*
 * Runs the commands and programs of README and docs/ unchanged, for a user with a clone of Swarmbox and an empty
 * project beside it. The words after the language of a code block determine where it runs:
 *
 *   sh            in the project
 *   sh clone      in the clone
 *   sh lab        on the first host of a lab
 *   sh git …      in git.test.ts
 *   js            a file of the project, named in its first line; it runs as soon as it is there
 *   … file=PATH   a file of the tutorial's course, which is saved in the project
 *   … needs …     not in a test, and why; `js in a page` belongs to the browser tests
 */

const elsewhere = /^(needs .+|git \w+|in a page)$/;
/** In the manual's order, which begins with the installation. Contributors' commands need root, or take hours. */
const manual = manualFiles().filter(({ section }) => !section.startsWith('contributing'));
const pages = ['README.md', ...manual.map(({ path }) => path)]
  .map((page) => ({
    page,
    blocks: blocksOf(page).filter(
      ({ language, where }) =>
        language === 'sh' || language === 'js' || /^file=(?:my-course|scaling|labs)\//.test(where),
    ),
  }))
  .filter(({ blocks }) => blocks.length > 0);

const user = new User();
const clone = join(user.folder, '../swarmbox');
/** Files that commands on the pages expect in a lab's home directory. */
const files = {
  Dockerfile: 'FROM nginx\n',
  'compose.yaml': 'services:\n  web:\n    image: nginx\n',
};

beforeAll(() => {
  const left = new Set(['.git', 'node_modules', 'lib/esm', 'coverage', 'test-results']);
  cpSync('.', clone, {
    recursive: true,
    preserveTimestamps: true, // otherwise the site would be built again
    filter: (path) => !left.has(relative('.', path)),
  });
  symlinkSync(resolve('node_modules'), join(clone, 'node_modules'));
  expect(user.run('npm', ['init', '--yes']).status).toBe(0);
  // The documentation shows the exercise in a page's HTML, but the commands read it from a file.
  const reference = readFileSync('docs/reference/embedding-api.md', 'utf8');
  writeFileSync(
    join(user.folder, 'scale.json'),
    /<script type="application\/json">([^]*?)<\/script>/.exec(reference)![1]!,
  );
});
afterAll(() => user.leave());

/** Types lines that end by themselves. A line with `&` starts a server, which runs until the end of the page. */
async function typeLines(text: string, folder: string, env: NodeJS.ProcessEnv): Promise<(() => Promise<void>)[]> {
  const running = [];
  for (const line of text.trim().split('\n')) {
    if (/^npm test\b/.test(line)) continue; // this test itself is part of that command
    if (folder === clone && /^npm pack *(#|$)/.test(line)) {
      // packed.ts has run this command for the same files.
      cpSync(inject('packageFile'), join(clone, basename(inject('packageFile'))));
      continue;
    }
    const [, command = line, stays] = /^(.*?)(?: (&))?$/.exec(line) ?? [];
    const end = await user.type(command, folder, env);
    if (stays) running.push(end);
    else await end();
  }
  return running;
}

async function runProgram({ place, text }: Block): Promise<void> {
  const name = /^\/\/ ([\w.-]+\.mjs)/.exec(text)?.[1];
  if (name === undefined) throw new Error(`${place}: the first line names no file`);
  if (text.includes("'docker'") && user.run('docker', ['--version']).status !== 0)
    return void missing('a docker client', `${name} of ${place}`);
  writeFileSync(join(user.folder, name), text);
  await (
    await user.type(name.includes('.test.') ? `node --test ${name}` : `node ${name}`)
  )();
}

async function typeIntoLab(text: string): Promise<void> {
  const lab = createLab();
  for (const [name, content] of Object.entries(files)) await lab.writeFile(`/root/${name}`, content);
  for (const line of text.trim().split('\n')) expect(await lab.run(line), line).toMatchObject({ exitCode: 0 });
}

describe('what the pages say', () => {
  it.each(pages)('works: $page', async ({ blocks }) => {
    const running = [];
    for (const block of blocks) {
      const { place, language, where, text } = block;
      if (elsewhere.test(where)) console.log(`${place} is not run here: ${where}`);
      else if (where.startsWith('file=')) writeFiles(user.folder, [[where.slice('file='.length), text]]);
      else if (language === 'js' && where === '') await runProgram(block);
      else if (where === 'lab') await typeIntoLab(text);
      else if (where === 'clone') running.push(...(await typeLines(text, clone, {})));
      else if (where === '') running.push(...(await typeLines(text, user.folder, {})));
      else throw new Error(`${place}: "${where}" is no place to run it`);
    }
    for (const end of running) await end();
  });
});
