import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join, resolve } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';

/* Tests the first actions of `npm start` and `npm test`, with an npm that only records its calls. */

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'packages-'));
  writeFileSync(join(folder, 'npm'), '#!/bin/sh\necho "$@" > called\n', { mode: 0o755 });
});
afterEach(() => rmSync(folder, { recursive: true }));

function installs(locked: Readonly<Record<string, object>>, installed: Readonly<Record<string, string>>): boolean {
  const packages = { '': { name: 'root' }, ...locked };
  writeFileSync(join(folder, 'package-lock.json'), JSON.stringify({ packages }));
  for (const [name, version] of Object.entries(installed)) {
    const file = join(folder, 'node_modules', name, 'package.json');
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, JSON.stringify({ version }));
  }
  const env = { PATH: [folder, process.env['PATH']].join(delimiter) };
  execFileSync(process.execPath, [resolve('scripts/setup/packages.mjs')], { cwd: folder, env, stdio: 'ignore' });
  return existsSync(join(folder, 'called'));
}

const here = { os: [process.platform], cpu: [process.arch], optional: true, version: '1.0.0' };

it('does not install packages that the lockfile already has', () => {
  const packages = {
    'node_modules/a': { version: '1.0.0' },
    'node_modules/a/node_modules/b': { version: '2.0.0' },
    'node_modules/elsewhere': { ...here, os: ['other'] },
    'node_modules/here': here,
  };
  expect(installs(packages, { a: '1.0.0', 'a/node_modules/b': '2.0.0', here: '1.0.0' })).toBe(false);
});

it.each([
  ['nothing is installed', { 'node_modules/a': { version: '1.0.0' } }, {}],
  ['a package has another version', { 'node_modules/a': { version: '1.0.1' } }, { a: '1.0.0' }],
  ['the Node for this machine is missing', { 'node_modules/here': here }, {}],
])('gets packages where %s', (_, locked, installed) => {
  expect(installs(locked, installed as Record<string, string>)).toBe(true);
});
