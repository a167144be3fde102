import { execSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { writePatch } from '../../../../src/features/rehearsal/cli/patch.ts';

function saved(files: Readonly<Record<string, string | Buffer>>): string {
  const folder = mkdtempSync(join(tmpdir(), 'patched-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content);
  }
  return folder;
}

const fixOf = (patch: string) => ({ summary: { en: '', ko: '' }, files: [], patch });

const diff = (name: string, end = '\n'): string =>
  `--- a/${name}\n+++ b/${name}\n@@ -1,2 +1,2 @@\n-a: 1${end}+a: 2${end} b: 1${end}`;

it('writes a patch that the suggested command applies, also to a file saved on Windows', () => {
  const folder = saved({ 'base/s.yml': 'a: 1\nb: 1\n', 'my prod/s.yml': '\ufeffa: 1\r\nb: 1\r\n' });
  const [base, prod] = [join(folder, 'base/s.yml'), join(folder, 'my prod/s.yml')];
  const paths = new Map(Object.entries({ 's.yml': base, '2-s.yml': prod }));
  const [hint = ''] = writePatch(
    join(folder, 'fix.patch'),
    { fix: fixOf(diff('s.yml') + diff('2-s.yml', '\r\n')), findings: [] },
    paths,
  );
  execSync(hint.replace(/.*run: /, ''), { stdio: 'pipe' });
  expect([base, prod].map((file) => readFileSync(file, 'utf8'))).toEqual(['a: 2\nb: 1\n', '\ufeffa: 2\r\nb: 1\r\n']);
});

it('suggests the flag for a patch without context, and lists the fixes that it lacks', () => {
  const folder = saved({ 's.yml': 'a: 1\nb: 1\n' });
  const fix = {
    ...fixOf('--- a/s.yml\n+++ b/s.yml\n@@ -1,0 +2,1 @@\n+c: 1\n'),
    needsUnidiffZero: true,
    notInPatch: [{ en: 'Add a health check to api.', ko: '' }],
  };
  const file = join(folder, 's.yml');
  const [hint = '', ...rest] = writePatch(join(folder, 'fix.patch'), { fix, findings: [] }, new Map([['s.yml', file]]));
  execSync(hint.replace(/.*run: /, ''), { stdio: 'pipe' });
  expect(readFileSync(file, 'utf8')).toBe('a: 1\nc: 1\nb: 1\n');
  expect(rest).toEqual([expect.stringContaining('--show-values'), '- Add a health check to api.']);
});

it.each([
  ['no fixes', undefined],
  ['--show-values', fixOf('')],
  ['UTF-16', fixOf(diff('s.yml'))],
])('empties an earlier patch and says why: %s', (reason, fix) => {
  const folder = saved({ 's.yml': Buffer.from('\ufeffa: 1\nb: 1\n', 'utf16le'), 'fix.patch': 'old' });
  const hints = writePatch(
    join(folder, 'fix.patch'),
    { ...(fix && { fix }), findings: [] },
    new Map([['s.yml', join(folder, 's.yml')]]),
  );
  expect(hints).toEqual([expect.stringContaining(reason)]);
  expect(readFileSync(join(folder, 'fix.patch'), 'utf8')).toBe('');
});
