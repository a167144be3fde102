import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { fingerprint } from '../../conformance/recorder/image-set.ts';
import { debianSources } from '../../conformance/recorder/install.ts';
import { clientProblem, engineProblem } from '../../conformance/recorder/requirements.ts';

const folder = mkdtempSync(join(tmpdir(), 'set-up-test-'));
afterAll(() => rmSync(folder, { recursive: true }));

function engine(version: string): string {
  const root = join(folder, version);
  mkdirSync(join(root, 'usr/bin'), { recursive: true });
  const script = `#!/bin/sh\necho 'Docker version ${version}, build 3ef3c07'\n`;
  writeFileSync(join(root, 'usr/bin/dockerd'), script, { mode: 0o755 });
  return root;
}

test('only an engine of version 28 is accepted', () => {
  expect(engineProblem(engine('28.5.2+dfsg4'))).toBeUndefined();
  expect(engineProblem(engine('29.0.1'))).toContain('has version 29.0.1, but recordings need Docker Engine 28');
  expect(engineProblem(folder)).toContain('npm run record -- --install');
});

test('an engine from a folder may be 28 or 29', () => {
  const installed = engine('28.5.2+dfsg4');
  const problemWith = (version: string): string | undefined =>
    engineProblem(installed, join(engine(version), 'usr/bin'));
  expect(problemWith('29.7.2')).toBeUndefined();
  expect(problemWith('27.5.1')).toContain('has version 27.5.1, but recordings need Docker Engine 28 or 29');
  expect(engineProblem(installed, folder)).toBe(`There is no dockerd in ${folder}.`);
});

test('the client is looked for on the PATH', () => {
  expect(clientProblem(folder)).toContain('needs a docker client');
  writeFileSync(join(folder, 'docker'), '');
  expect(clientProblem(`/nonexistent:${folder}`)).toBeUndefined();
});

test("packages come from the machine's Debian mirror, and from no other repository", () => {
  const targets = [
    'https://vendor.test/apt/ bookworm stable',
    'https://other.test/ sdk-bookworm main',
    'http://mirror.test/debian/ bookworm main',
    'http://mirror.test/debian/ bookworm main',
    'http://mirror.test/security/ bookworm-security main',
    '',
  ];
  expect(debianSources(targets.join('\n'))).toEqual([
    { uri: 'http://mirror.test/debian/', suite: 'bookworm' },
    { uri: 'http://mirror.test/security/', suite: 'bookworm-security' },
  ]);
});

test('an image set is prepared again when an image or a copied file changes', () => {
  const site = join(folder, 'site');
  const of = (name: string): string => fingerprint([{ name, files: [{ path: '/www', copy: site }], config: {} }], []);
  mkdirSync(site);
  writeFileSync(join(site, 'index.html'), 'old');
  const before = of('web:1');
  expect(of('web:1')).toBe(before);
  expect(of('web:2')).not.toBe(before);
  writeFileSync(join(site, 'index.html'), 'newer');
  expect(of('web:1')).not.toBe(before);
});
