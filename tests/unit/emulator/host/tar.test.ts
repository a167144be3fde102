import { execFileSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import { packArchive, unpackArchive, type ArchiveEntry } from '../../../../src/emulator/host/archives/tar.ts';

const entry = (parts: Partial<ArchiveEntry> & { name: string }): ArchiveEntry => ({
  kind: 'file',
  mode: 0o644,
  uid: 0,
  gid: 0,
  mtime: 1_795_347_218,
  content: '',
  target: '',
  ...parts,
});

const entries = [
  entry({ name: 'site', kind: 'directory', mode: 0o755 }),
  entry({ name: 'site/index.html', content: '<p>안녕하세요</p>\n', uid: 33, gid: 33, mode: 0o440 }),
  entry({ name: 'site/empty' }),
  entry({ name: 'site/link', kind: 'symlink', mode: 0o777, target: 'index.html' }),
];

describe('an archive', () => {
  it('is unpacked as it was packed', () => {
    expect(unpackArchive(packArchive(entries))).toEqual(entries);
  });

  it('can be read by the real tar', () => {
    const list = execFileSync('tar', ['tvf', '-'], { input: packArchive(entries), encoding: 'utf8' });
    const lines = list.trimEnd().split('\n');
    expect(lines.map((line) => line.replace(/\s+\d{4}-\d\d-\d\d \d\d:\d\d/, ''))).toEqual([
      expect.stringMatching(/^drwxr-xr-x root\/root\s+0 site\/$/),
      expect.stringMatching(/^-r--r----- 33\/33\s+23 site\/index.html$/),
      expect.stringMatching(/^-rw-r--r-- root\/root\s+0 site\/empty$/),
      expect.stringMatching(/^lrwxrwxrwx root\/root\s+0 site\/link -> index.html$/),
    ]);
  });

  it('keeps long and non-ASCII names, for the real tar too', () => {
    const long = `${'deep/'.repeat(30)}안녕.txt`;
    const archive = packArchive([entry({ name: long, content: 'x' }), entry({ name: '문서', content: 'y' })]);
    expect(unpackArchive(archive)?.map(({ name, content }) => [name, content])).toEqual([
      [long, 'x'],
      ['문서', 'y'],
    ]);
    const list = execFileSync('tar', ['tf', '-', '--quoting-style=literal'], { input: archive, encoding: 'utf8' });
    expect(list).toBe(`${long}\n문서\n`);
  });

  it('may have extended headers from other programs', () => {
    const name = `${'a'.repeat(120)}.txt`;
    const script = `d=$(mktemp -d); cd $d; echo hi > ${name}; tar --format=pax -cf - ${name}; rm -r $d`;
    const archive = execFileSync('sh', ['-c', script], { encoding: 'utf8' });
    expect(unpackArchive(archive)).toMatchObject([{ name, content: 'hi\n' }]);
  });

  it('is distinguished from other text', () => {
    expect(unpackArchive('no archive at all'.padEnd(600))).toBeUndefined();
    expect(unpackArchive('')).toEqual([]);
  });
});
