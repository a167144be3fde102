import { execFileSync } from 'node:child_process';
import { existsSync, globSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { docsIndex, docsIndexPath } from '../../../scripts/generate/docs-index.ts';
import { packageVersion } from '../../../src/cli/package-folder.ts';
import { generatorVersion } from '../../../src/features/on-call/model/id.ts';
import { emulatorVersion } from '../../../src/lab/script/header.ts';
import { manualFiles } from '../../../src/publish/manual/manual-files.ts';

/** The distinct matches of a regular expression in some of the repository's folders. */
const mentions = (pattern: string, ...folders: string[]): string[] => [
  ...new Set(
    execFileSync('git', ['grep', '-IhoE', pattern, '--', ...folders], { encoding: 'utf8' })
      .trim()
      .split('\n'),
  ),
];

it('puts every page of docs/ on the site, at an address of its own', () => {
  const files = manualFiles();
  const pages = globSync(['CONTRIBUTING.md', 'docs/**/*.md']).map((page) => page.replaceAll('\\', '/'));
  expect(['docs/README.md', ...files.map(({ path }) => path)].sort()).toEqual(pages.sort());
  expect(new Set(files.map(({ name }) => name)).size).toBe(files.length);
});

it('has a current index; otherwise run `node scripts/generate/docs-index.ts`', () => {
  expect(readFileSync(docsIndexPath, 'utf8')).toBe(docsIndex());
});

it('has every page that a message or a comment names', () => {
  const named = mentions('docs/[a-z/-]+\\.md', 'src', 'scripts', 'lint', 'bench', 'deploy', 'starter');
  expect(named.filter((page) => !existsSync(page))).toEqual([]);
});

it('names the current versions', () => {
  expect(mentions('swarmbox-[0-9.]+tgz', 'docs', 'deploy', 'README.md')).toEqual([`swarmbox-${packageVersion()}.tgz`]);
  const page = readFileSync('docs/reference/cli.md', 'utf8').replace(/ +/g, ' ');
  expect(page).toContain(`Swarmbox ${packageVersion()} has these`);
  expect(page).toContain(`| The emulator | ${emulatorVersion}.`);
  expect(page).toContain(`| Incident generator | ${generatorVersion} |`);
});
