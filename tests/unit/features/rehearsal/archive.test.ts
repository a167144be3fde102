import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempDisposableSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { strFromU8, unzipSync } from 'fflate';
import { expect, test } from 'vitest';
import { archiveOf } from '../../../../src/features/rehearsal/ui/state/archive.ts';
import { converted, shop } from '../../convert/project.ts';

const key = '0123456789abcdef0123456789abcdef';

const downloaded = (conversion: ReturnType<typeof converted>) =>
  unzipSync(archiveOf(conversion, conversion.file('stack.yml'), key));

test('a download has neither a password nor its own key, so it may end up in Git', () => {
  const text = Object.values(downloaded(converted(shop))).map((each) => strFromU8(each, true));
  expect(text.join('\n')).not.toMatch(new RegExp(`tr0ub4dor|the key of the site|Hello, world|${key}`));
});

test('variables.sh unpacks the passwords with the right key, and only asks once', () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'download-'));
  const conversion = converted(shop);
  for (const [path, content] of Object.entries(downloaded(conversion))) {
    mkdirSync(dirname(join(folder.path, path)), { recursive: true });
    writeFileSync(join(folder.path, path), content);
  }
  const cwd = join(folder.path, 'swarm');
  const load = (input: string): string =>
    spawnSync('bash', ['-c', '. ./variables.sh && echo "loaded $GREETING"'], { cwd, input, encoding: 'utf8' }).stdout;
  expect(conversion.file('DEPLOY.md')).toContain('asks for the key');
  expect([load('wrong\n'), load('')]).toEqual(['', '']);
  expect([load(`${key}\n`), load('')]).toEqual(Array(2).fill('loaded Hello, world\n'));
  for (const { path } of conversion.files.filter(({ isPrivate }) => isPrivate)) {
    expect(readFileSync(join(cwd, path), 'utf8')).toBe(conversion.file(path));
    expect(statSync(join(cwd, path)).mode & 0o777).toBe(0o600);
  }
});

test('an app without variables or secrets needs no key', () => {
  const conversion = converted('services: { web: { image: "nginx:1.27" } }');
  expect(strFromU8(downloaded(conversion)['swarm/variables.sh']!)).toBe(conversion.file('variables.sh'));
  expect(conversion.file('DEPLOY.md')).not.toContain('asks for the key');
});
