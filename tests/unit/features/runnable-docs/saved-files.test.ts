// @module-tag slow
import { describe, expect, it } from 'vitest';
import { entriesOf, fenced } from './pages.ts';

const good = 'services:\n  web:\n    image: nginx';
const misindented = `${good}\n     ports: []`;
/** Its content begins on line 4. */
const saved = (text: string): string => `Save this as \`shop.yml\`:\n\n${fenced(text, 'yaml')}`;

async function reasonAfter(page: string, files = '-c shop.yml'): Promise<string | undefined> {
  const { reason, file } = (await entriesOf(page, fenced(`docker stack deploy ${files} shop`))).at(-1)!;
  return reason?.replace('It exited with status 1.', '').replaceAll(file, 'page.md').trim();
}

describe('a refused stack file', () => {
  it.each([
    ['a block', saved(misindented), 7],
    ['the last of two blocks', saved(good) + saved(misindented), 15],
    ['a here-document', fenced(`cd\ncat > shop.yml <<EOF\n${misindented}\nEOF`), 7],
    ['a transcript', fenced(`$ cd\n$ cat shop.yml\n${misindented}`, 'console'), 7],
  ])('is traced to its line in %s', async (_, page, line) => {
    expect(await reasonAfter(page)).toBe(`Line 4 of shop.yml is at page.md:${line}.`);
  });

  it('is traced to its block if Docker names no line', async () => {
    expect(await reasonAfter(saved(`${good}\n    prots: []`))).toBe('shop.yml is saved at page.md:4.');
  });

  it("isn't blamed on its block after a command has edited it", async () => {
    expect(await reasonAfter(saved(good) + fenced("echo '     ports: []' >> shop.yml"))).toBe('');
  });
});

it.each([
  ['shop.yaml', 'Did you mean shop.yml, which is saved at page.md:4?'],
  ['other.yml', 'Create it on the page, or name the folder that has it with --files.'],
])('the missing file %s is compared with the saved ones', async (name, advice) => {
  expect(await reasonAfter(saved(good), `-c ${name}`)).toBe(`${name} is missing. ${advice}`);
});
