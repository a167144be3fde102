import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { strFromU8, unzipSync } from 'fflate';
import { describe, expect, test } from 'vitest';
import { parseDocument } from 'yaml';
import { convertProject, type Converted } from '../../../../src/features/rehearsal/model/project/convert-project.ts';
import { withEdits } from '../../../../src/features/rehearsal/model/project/with-edits.ts';
import { archiveOf } from '../../../../src/features/rehearsal/ui/state/archive.ts';
import { shop } from './convert/project.ts';

function converted(texts: Record<string, string>): Converted {
  const project = { directory: 'shop', texts, options: { registry: 'ghcr.io/team' } };
  const { result } = convertProject({ project, base: '', edited: '' }, () => new Uint8Array()).answer;
  if (!result.ok) throw new Error(result.message.en);
  return result;
}

const unzipped = (...download: Parameters<typeof archiveOf>): Record<string, string> =>
  Object.fromEntries(
    Object.entries(unzipSync(archiveOf(...download))).map(([path, bytes]) => [path, strFromU8(bytes)]),
  );

/** What `git add .` takes from a project into which some downloads were unzipped. */
function tracked(...downloads: Record<string, string>[]): string[] {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'download-'));
  for (const [path, content] of downloads.flatMap((each) => Object.entries(each))) {
    mkdirSync(dirname(join(folder.path, path)), { recursive: true });
    writeFileSync(join(folder.path, path), content);
  }
  const git = (...args: string[]): string => execFileSync('git', args, { cwd: folder.path, encoding: 'utf8' });
  git('init', '-q');
  return git('ls-files', '--others', '--exclude-standard').trim().split('\n');
}

test('the two downloads make up the result, and Git only gets the public one', () => {
  const conversion = converted(shop);
  const [open, closed] = [
    unzipped(conversion, conversion.stack, 'public'),
    unzipped(conversion, conversion.stack, 'private'),
  ];
  expect(Object.keys({ ...open, ...closed }).sort()).toEqual(
    conversion.files.map(({ path }) => `swarm/${path}`).sort(),
  );
  for (const secret of ['tr0ub4dor', 'the key of the site', 'Hello, world']) {
    expect(JSON.stringify(open)).not.toContain(secret);
    expect(JSON.stringify(closed)).toContain(secret);
  }
  expect(tracked(open, closed)).toEqual(Object.keys(open).sort());
  expect(tracked(closed)).toEqual(['swarm/.gitignore']);
});

describe('an edited stack.yml', () => {
  const plain = converted({ 'compose.yaml': 'services: { web: { image: "nginx:1.27" } }' });
  const toRead = (conversion: Converted, stack: string): string[] =>
    withEdits(conversion, stack).changes.flatMap(({ kind, what }) => (kind === 'free-text' ? what.en : []));
  const inWeb = (line: string): string => plain.stack.replace('  web:\n', `$&    ${line}\n`);

  test.for([
    ['a variable', inWeb('environment: { A: hunter2 }')],
    ['a list of variables', inWeb('environment: [A=hunter2]')],
    ['a default', inWeb('environment: { A: "${A:-hunter2}" }')],
    ['a command', inWeb('command: serve hunter2')],
    ['a comment', inWeb('# hunter2')],
    ['a mistyped key', inWeb('environment: { A=hunter2 }')],
    ['an anchor', `x-env: &env { A: hunter2 }\n${inWeb('environment: *env')}`],
    ['an extension', `x-login: { db: { user: hunter2 } }\n${plain.stack}`],
    ['a second document', `${plain.stack}--- hunter2\n`],
    ['invalid YAML', `${plain.stack}] hunter2\n`],
  ] as const)('is private with %s', ([, stack]) => {
    const [open, closed] = [unzipped(plain, stack, 'public'), unzipped(plain, stack, 'private')];
    expect(JSON.stringify(open)).not.toContain('hunter2');
    expect(closed['swarm/stack.yml']).toBe(stack);
    expect(tracked(unzipped(plain, plain.stack, 'public'), closed)).not.toContain('swarm/stack.yml');
    const line = stack.split('\n').findIndex((each) => each.includes('hunter2')) + 1;
    expect(toRead(plain, stack)).toEqual([expect.stringMatching(`lines: ${line}\\b`)]);
  });

  test('is public once it has nothing to read', () => {
    const commented = converted({ 'compose.yaml': 'services:\n  web:\n    image: nginx:1.27 # hunter2' });
    expect(toRead(commented, commented.stack)).toHaveLength(1);
    for (const [conversion, stack] of [
      [commented, commented.stack.replace(' # hunter2', '')],
      [plain, inWeb('environment: { DEBUG: "true", HOST: web }')],
    ] as const) {
      const open = unzipped(conversion, stack, 'public');
      expect(open['swarm/stack.yml']).toBe(stack);
      expect(tracked(open)).toContain('swarm/stack.yml');
      expect(toRead(conversion, stack)).toEqual([]);
    }
  });
});

describe("DEPLOY.md's advice for a release", () => {
  const conversion = converted({
    'compose.yaml': `services:
  web: { image: 'nginx:1.27', ports: ['80:80'] }
  the.api: { image: 'nginx:1.27', ports: ['81:80'] }
  db: { image: 'postgres:17', volumes: ['data:/var/lib/postgresql/data'] }
  migrate: { image: 'shop:1', restart: 'no' }
volumes: { data: }`,
  });
  const all = ['web', 'the.api', 'db', 'migrate'];
  const guideWith = (stack: string): string => unzipped(conversion, stack, 'public')['swarm/DEPLOY.md']!;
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
    const stack = parseDocument(conversion.stack);
    stack.setIn(['services', ...path.split('.')], value);
    expect(advised(String(stack))).toEqual(all.filter((name) => name !== dropped));
  });

  test('has no introduction once nothing is left', () => {
    expect(guideWith(`${conversion.stack}\n`)).toBe(guideWith(conversion.stack));
    expect(guideWith(conversion.stack)).toMatch(/in mind/);
    expect(guideWith('services: { other: { image: nginx } }')).not.toMatch(/in mind|\n\n\n/);
  });

  test.for(['services: [', '', 'services: *lost'])('stays whole if stack.yml is %j', (stack) => {
    expect(advised(stack)).toEqual(all);
  });
});
