import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { ImageBuilder, type Image } from '../../conformance/recorder/image.ts';

const folder = mkdtempSync(join(tmpdir(), 'image-test-'));
afterAll(() => rmSync(folder, { recursive: true }));

writeFileSync(join(folder, 'program'), 'binary', { mode: 0o755 });
symlinkSync('program', join(folder, 'alias'));
const image: Image = {
  name: 'demo:1',
  files: [
    { path: '/usr/bin/demo', copy: join(folder, 'alias') },
    { path: '/usr/bin/other', link: 'demo' },
    { path: '/data', folder: true, mode: 0o1777 },
    { path: '/run.sh', content: 'demo\n', mode: 0o700 },
  ],
  config: { Cmd: ['demo'] },
};
const build = (name: string): string =>
  new ImageBuilder(join(folder, name), [{ path: '/etc/passwd', content: '' }]).build(image);

test('an image has its files and its configuration', () => {
  const blob = (digest: string): string => join(folder, 'blobs', digest);
  const manifest = JSON.parse(readFileSync(blob(build('blobs')), 'utf8'));
  expect(JSON.parse(readFileSync(blob(manifest.config.digest), 'utf8')).config).toEqual({ Cmd: ['demo'] });
  const listing = execFileSync('tar', ['-tvf', blob(manifest.layers[1].digest)], { encoding: 'utf8' });
  expect(listing).toMatch(/^drwxrwxrwt 0\/0 .* data\/$/m);
  expect(listing).toMatch(/^-rwx------ 0\/0 +5 .* run.sh$/m);
  expect(listing).toMatch(/^-rwxr-xr-x 0\/0 +6 .* usr\/bin\/demo$/m);
  expect(listing).toMatch(/ usr\/bin\/other -> demo$/m);
});

test('building again gives the same digest and leaves only blobs behind', () => {
  expect(build('first')).toBe(build('second'));
  expect(readdirSync(join(folder, 'first')).filter((name) => !name.startsWith('sha256:'))).toEqual([]);
});
