import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempDisposableSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { strFromU8, unzipSync } from 'fflate';
import { describe, expect, test } from 'vitest';
import { parseDocument } from 'yaml';
import { archiveOf } from '../../../../src/features/rehearsal/ui/state/archive.ts';
import { converted, shop } from './convert/project.ts';

const key = '0123456789abcdef0123456789abcdef';

const downloaded = (conversion: ReturnType<typeof converted>) =>
  unzipSync(archiveOf(conversion, conversion.file('stack.yml'), key));

test('a download has neither a password nor its own key, so it may end up in Git', () => {
  const text = Object.values(downloaded(converted(shop))).map((each) => strFromU8(each, true));
  expect(text.join('\n')).not.toMatch(new RegExp(`tr0ub4dor|the key of the site|Hello, world|${key}`));
});

test("Git gets neither half of the lock, and DEPLOY.md says so and doesn't load the variables twice", () => {
  const files = downloaded(converted(shop));
  expect(strFromU8(files['swarm/.gitignore']!).split('\n')).toEqual(
    expect.arrayContaining(['/variables.sh', '/passwords.enc']),
  );
  const [before] = strFromU8(files['swarm/DEPLOY.md']!).split('## 2.');
  expect(before).toContain('Git');
  expect(before!.match(/^\. \.\/variables\.sh$/gm)).toHaveLength(1);
});

/** An unzipped download of the shop. */
function unzipped() {
  const folder = mkdtempDisposableSync(join(tmpdir(), 'download-'));
  const conversion = converted(shop);
  for (const [path, content] of Object.entries(downloaded(conversion))) {
    mkdirSync(dirname(join(folder.path, path)), { recursive: true });
    writeFileSync(join(folder.path, path), content);
  }
  const cwd = join(folder.path, 'swarm');
  const contents = () =>
    readdirSync(folder.path, { recursive: true, encoding: 'utf8' }).map((name) => {
      const path = join(folder.path, name);
      return [name, statSync(path).isFile() && readFileSync(path, 'base64')];
    });
  return { conversion, cwd, contents, [Symbol.dispose]: folder.remove };
}

const load = '. ./variables.sh && echo "loaded $GREETING"';
const prompt = 'Key from the download page: ';

const shells = ['bash', 'dash', 'zsh'].filter((shell) => process.env['CI'] ?? !spawnSync(shell, ['-c', ':']).error);

describe.for(shells)('in %s', (shell) => {
  const run = (cwd: string, command: string, input: string) =>
    spawnSync(shell, ['-c', command], { cwd, input, encoding: 'utf8' });

  test.for([`${key}\n`, key, ` \t${key} \r\n`])(
    'variables.sh unpacks the passwords with %j, and asks once',
    (input) => {
      using download = unzipped();
      const { conversion, cwd } = download;
      expect(conversion.file('DEPLOY.md')).toContain('asks for the key');
      expect(run(cwd, `set -eu; ${load}`, input)).toMatchObject({ stdout: 'loaded Hello, world\n', stderr: prompt });
      expect(run(cwd, load, '')).toMatchObject({ stdout: 'loaded Hello, world\n', stderr: '' });
      for (const { path } of conversion.files.filter(({ isPrivate }) => isPrivate)) {
        expect(readFileSync(join(cwd, path), 'utf8')).toBe(conversion.file(path));
        expect(statSync(join(cwd, path)).mode & 0o777).toBe(0o600);
      }
      expect(new Set(readdirSync(cwd))).toEqual(new Set(conversion.files.map(({ path }) => path.split('/')[0])));
    },
  );

  test.for([
    ['a wrong key', load, 'oops\n', 'key is wrong. Try again'],
    ['no key', load, '', 'key is wrong. Try again'],
    ['a wrong key under set -e', `set -eu; . ./variables.sh; echo loaded`, 'oops\n', 'key is wrong. Try again'],
    ['executing it', `${shell} variables.sh`, 'oops\n', 'instead of running it'],
    ['executing it from another folder', `cd .. && ${shell} swarm/variables.sh`, `${key}\n`, 'instead of running it'],
    ['loading it from another folder', 'cd .. && . swarm/variables.sh', `${key}\n`, "isn't in the current folder"],
    ['a missing openssl', `PATH=$PWD; ${load}`, `${key}\n`, 'needs openssl'],
    ['an old openssl', `openssl() { return 1; }; ${load}`, `${key}\n`, 'OpenSSL 1.1.1 or newer'],
    ['a full disk', `tar() { command tar "$@"; echo 'No space' >&2; return 2; }; ${load}`, `${key}\n`, 'No space'],
  ] as const)('%s changes nothing, and one line says why', ([, command, input, cause]) => {
    using download = unzipped();
    const before = download.contents();
    const { status, stdout, stderr } = run(download.cwd, command, input);
    expect(download.contents()).toEqual(before);
    expect(stderr.trimEnd().split('\n')).toEqual([expect.stringContaining(cause)]);
    expect(stdout).toBe('');
    expect(status).not.toBe(0);
  });

  test('after a wrong key, the same shell takes the right one', () => {
    using download = unzipped();
    expect(run(download.cwd, `${load}; ${load}`, `oops\n${key}\n`).stdout).toBe('loaded Hello, world\n');
  });
});

test('an app without variables or secrets needs no key', () => {
  const conversion = converted('services: { web: { image: "nginx:1.27" } }');
  expect(strFromU8(downloaded(conversion)['swarm/variables.sh']!)).toBe(conversion.file('variables.sh'));
  expect(conversion.file('DEPLOY.md')).not.toContain('asks for the key');
});

describe("DEPLOY.md's advice for a release", () => {
  const conversion = converted(`services:
  web: { image: 'nginx:1.27', ports: ['80:80'] }
  the.api: { image: 'nginx:1.27', ports: ['81:80'] }
  db: { image: 'postgres:17', volumes: ['data:/var/lib/postgresql/data'] }
  migrate: { image: 'shop:1', restart: 'no' }
volumes: { data: }`);
  const all = ['web', 'the.api', 'db', 'migrate'];
  const guideWith = (stack: string): string =>
    strFromU8(unzipSync(archiveOf(conversion, stack, key))['swarm/DEPLOY.md']!);
  const advised = (stack: string): string[] => all.filter((name) => guideWith(stack).includes(`\n- ${name}: `));

  test.for([
    ['web.healthcheck', { test: ['CMD', 'curl', '-f', 'localhost'] }, 'web'],
    ['web.healthcheck', { test: 'curl -f localhost' }, 'web'],
    ['the-api.healthcheck', { test: 'curl -f localhost' }, 'the.api'],
    ['web.deploy.update_config.order', 'stop-first', 'web'],
    ['db.deploy.update_config.order', 'start-first', 'db'],
    ['migrate.deploy.mode', 'replicated', 'migrate'],
    ['web.healthcheck', { test: 'exit 0' }, undefined],
    ['web.healthcheck', { test: ['NONE'] }, undefined],
    ['web.healthcheck', { disable: true }, undefined],
    ['web.healthcheck', null, undefined],
    ['web.deploy.replicas', 2, undefined],
    ['db.deploy.update_config', null, undefined],
  ] as const)('with %s set to %j, it leaves out %s', ([path, value, dropped]) => {
    const stack = parseDocument(conversion.file('stack.yml'));
    stack.setIn(['services', ...path.split('.')], value);
    expect(advised(String(stack))).toEqual(all.filter((name) => name !== dropped));
  });

  test('has no introduction once nothing is left', () => {
    expect(guideWith(conversion.file('stack.yml'))).toBe(conversion.file('DEPLOY.md'));
    expect(conversion.file('DEPLOY.md')).toMatch(/in mind/);
    expect(guideWith('services: { other: { image: nginx } }')).not.toMatch(/in mind|\n\n\n/);
  });

  test.for(['services: [', '', 'services: *lost'])('stays whole if stack.yml is %j', (stack) => {
    expect(advised(stack)).toEqual(all);
  });
});
