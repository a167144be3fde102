import { describe, expect, it } from 'vitest';
import { testHost } from './test-host.ts';

/** A file system in which `/a/b/file` and `/link/file` have been read before. */
function used() {
  const { host } = testHost();
  const { files } = host.createSpace({ id: 'c', hostname: 'c', root: host.emptyTree() });
  files.writeFile('/a/b/file', 'old', { parents: true });
  files.symlink('/a/b', '/link');
  expect([files.readFile('/a/b/file'), files.readFile('/link/file')]).toEqual(['old', 'old']);
  const mountAt = (target: string): void =>
    files.mount({ target, source: 'tmpfs', type: 'tmpfs', readOnly: false, tree: host.emptyTree() });
  return { host, files, mountAt };
}

describe('a path that was resolved before', () => {
  it('finds a file and a directory that were missing', () => {
    const { files } = used();
    expect([files.exists('/a/new'), files.exists('/a/c/new')]).toEqual([false, false]);
    for (const path of ['/a/new', '/a/c/new']) files.writeFile(path, '', { parents: true });
    expect([files.exists('/a/new'), files.exists('/a/c/new')]).toEqual([true, true]);
  });

  it('misses a file whose directory was moved', () => {
    const { files } = used();
    files.rename('/a', '/z');
    expect([files.exists('/a/b/file'), files.exists('/link/file')]).toEqual([false, false]);
  });

  it('follows a link that was replaced', () => {
    const { files } = used();
    files.writeFile('/other/file', 'new', { parents: true });
    files.remove('/link');
    files.symlink('/other', '/link');
    expect(files.readFile('/link/file')).toBe('new');
  });

  it('still tells a link from its target', () => {
    const { files } = used();
    expect([files.stat('/link').kind, files.stat('/link', { followLink: false }).kind]).toEqual([
      'directory',
      'symlink',
    ]);
  });

  it('sees a mount come and go', () => {
    const { files, mountAt } = used();
    mountAt('/a');
    expect(files.exists('/link/file')).toBe(false);
    files.unmount('/a');
    expect(files.exists('/link/file')).toBe(true);
  });

  it('sees a new root', () => {
    const { files, mountAt } = used();
    mountAt('/');
    expect(files.exists('/a/b/file')).toBe(false);
  });

  it('sees what another container does to a shared directory', () => {
    const { host, files } = used();
    const other = host.createSpace({ id: 'd', hostname: 'd', root: host.emptyTree() }).files;
    other.mount({ target: '/data', source: 'a', type: 'ext4', readOnly: false, tree: files.subtree('/a') });
    other.remove('/data/b/file');
    expect(files.exists('/a/b/file')).toBe(false);
  });

  it('uses up as many inode numbers in /proc as the first time', () => {
    const { files } = used();
    const [first = 0, second = 0, third = 0] = [1, 2, 3].map(() => files.stat('/proc/net/dev').inode);
    expect([second - first, third - second]).toEqual([1, 1]);
  });
});
