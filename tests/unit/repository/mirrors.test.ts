import { execFileSync } from 'node:child_process';
import { expect, it } from 'vitest';

/* Hosts of public mirrors and package registries. */
const hosts = [
  'deb.debian.org',
  'security.debian.org',
  'ftp.debian.org',
  'archive.ubuntu.com',
  'security.ubuntu.com',
  'ports.ubuntu.com',
  'alpinelinux.org',
  'mirrorlist.centos.org',
  'vault.centos.org',
  'pypi.org',
  'pythonhosted.org',
  'npmjs.org',
  'npmjs.com',
  'yarnpkg.com',
  'rubygems.org',
  'crates.io',
  'proxy.golang.org',
  'packagist.org',
  'maven.org',
];

it('the lab has its own mirror of packages: the emulator never names a public mirror or a package registry', () => {
  const patterns = hosts.flatMap((host) => ['-e', host]);
  let found = '';
  try {
    found = execFileSync('git', ['grep', '--untracked', '-IlF', ...patterns, '--', 'src/emulator'], {
      encoding: 'utf8',
    });
  } catch (error) {
    // git's status 1 means that there are none.
    if ((error as { status?: number }).status !== 1) throw error;
  }
  expect(found.split('\n').filter(Boolean)).toEqual([]);
});
