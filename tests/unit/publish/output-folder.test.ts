import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { installSource } from '../../../src/bin/shared/install-source.ts';
import { OutputFolder } from '../../../src/publish/output-folder.ts';
import { sitemaps } from '../../../src/publish/sitemap.ts';
import { writeFiles } from '../../../src/publish/write-site.ts';

function folderWith(files: Record<string, string>): string {
  const folder = mkdtempSync(join(tmpdir(), 'swarmbox-out-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFiles(folder, Object.entries(files));
  return folder;
}

test('a site is written only where it can overwrite nothing of the author’s', () => {
  const root = folderWith({ 'mine/index.html': '', 'pages/CNAME': '', 'pages/.nojekyll': '' });
  const problemOf = (name: string): string | undefined => new OutputFolder(join(root, name)).problem;
  expect([problemOf('new'), problemOf('pages')]).toEqual([undefined, undefined]);
  expect(problemOf('mine')).toContain("didn't write");
  expect(problemOf('mine/index.html')).toContain('is a file');
});

test('a later build removes only what the last one wrote, and nothing outside its folder', () => {
  const list = 'index.html\nen/old/index.html\n../notes.txt';
  const root = folderWith({
    'notes.txt': '',
    'site/.swarmbox-files': list,
    'site/index.html': '',
    'site/en/old/index.html': '',
    'site/robots.txt': '',
  });
  const out = new OutputFolder(join(root, 'site'));
  expect(out.problem).toBeUndefined();
  out.replaceList(['index.html']);
  expect(readdirSync(root, { recursive: true }).sort()).toEqual([
    'notes.txt',
    'site',
    'site/.swarmbox-files',
    'site/index.html',
    'site/robots.txt',
  ]);
});

test('the sitemap links a page only to the translations that exist', () => {
  const files = new Map(sitemaps(new URL('https://a.example/b&c/'), ['ko', 'en'], ['ko/', 'en/', 'en/docs/x/']));
  expect(files.get('sitemap-index.xml')).toContain('<loc>https://a.example/b&amp;c/sitemap-0.xml</loc>');
  const entries = files.get('sitemap-0.xml')!.split('<url>').slice(1);
  expect(entries.map((entry) => entry.match(/(?<=hreflang=")\w+/g))).toEqual([['ko', 'en'], ['ko', 'en'], ['en']]);
});

test.each([
  ['git+ssh://git@git.example/a/swarmbox.git#1a2b', { address: 'git+ssh://git@git.example/a/swarmbox.git#1a2b' }],
  ['https://me:secret@files.example/swarmbox.tgz?token=1', { address: 'https://files.example/swarmbox.tgz' }],
  ['file:swarmbox-1.0.0.tgz', { tarball: expect.stringMatching(/swarmbox-1\.0\.0\.tgz$/) as string }],
  ['file:gone.tgz', undefined],
  ['../swarmbox', undefined],
])('a new course’s workflow installs the package that came from %s', (resolved, expected) => {
  for (const place of ['node_modules/swarmbox', 'node_modules/@team/box']) {
    const lock = JSON.stringify({ packages: { [place]: { resolved } } });
    const root = folderWith({ 'swarmbox-1.0.0.tgz': '', 'node_modules/.package-lock.json': lock });
    expect(installSource(join(root, place))).toEqual(expected);
  }
});
