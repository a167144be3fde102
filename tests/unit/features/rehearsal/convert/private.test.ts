import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempDisposableSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { writeResult } from '../../../../../src/features/rehearsal/cli/result-folder.ts';
import { withoutLoaded } from '../../../../../src/features/rehearsal/model/convert/output/variables-file.ts';
import { shellTemplate } from '../../../../../src/features/rehearsal/model/convert/templates.ts';
import { underCompose } from '../../../../../src/features/rehearsal/model/convert/variables.ts';
import { converted } from './project.ts';

/** A result on the disk. */
function written(...project: Parameters<typeof converted>) {
  const result = converted(...project);
  const folder = mkdtempDisposableSync(join(tmpdir(), 'result-'));
  writeResult(folder.path, result.files);
  const sh = (script: string): string => execFileSync('sh', ['-c', script], { cwd: folder.path, encoding: 'utf8' });
  return { ...result, ...folder, sh };
}

it.each([
  ['a variable', 'environment: { SALT: plum7 }'],
  ['a default', 'environment: { URL: "https://${LOGIN:-plum7}@example.org" }'],
  ['a password that looks like a host', 'environment: { PASSWORD: plum7 }, hostname: app'],
  ['a build argument', 'build: { args: { LICENSE: plum7 } }'],
  ["a build's address", 'build: "https://plum7@example.org/app.git"'],
  ['an inline Dockerfile', 'build: { dockerfile_inline: "ENV A=plum7" }'],
  ['a mounted file', 'volumes: ["./db.xml:/db.xml:ro"]'],
  ['an env file', 'env_file: app.env'],
  ['a command', 'command: serve plum7'],
  ['a health check', 'healthcheck: { test: ping plum7 }'],
  ['a label', 'labels: { users: plum7 }'],
  ['a log option', 'logging: { options: { address: plum7 } }'],
  ["a volume's option", 'volumes: ["share:/share"]'],
  ['a comment', 'init: true # plum7\n '],
])('git add publishes nothing from %s', (_, settings) => {
  using result = written({
    'compose.yaml': `services:\n  app: { image: a, ${settings} }\nvolumes: { share: { driver_opts: { type: cifs, o: password=plum7 } } }`,
    'db.xml': '<value>plum7</value>',
    'app.env': 'A=plum7',
  });
  const added = result.sh('git init -q && git add . && git ls-files').trim().split('\n');
  expect(added).toContain('DEPLOY.md');
  expect(added.filter((path) => readFileSync(join(result.path, path), 'utf8').includes('plum7'))).toEqual([]);
  expect(JSON.stringify(result.changes)).not.toContain('plum7');
  expect(result.sh('grep -rl plum7 .')).not.toBe('');
});

it('leaves harmless values in a stack file that Git takes', () => {
  const environment = { DEBUG: 'false', WORKERS: '4', PORT: '8080', MODE: 'production', CACHE: 'redis://cache:6379/0' };
  const services = { app: { image: 'a', expose: [8080], environment }, cache: { image: 'b' } };
  using result = written(JSON.stringify({ services }));
  expect(result.stack.services['app']?.['environment']).toEqual(environment);
  expect(result.sh('git init -q && git add . && git ls-files')).toContain('stack.yml');
});

it('has one line for a password that .env gives to both the Compose file and a container', () => {
  const { file } = converted({
    'compose.yaml': 'services: { app: { image: a, env_file: .env }, db: { image: b, environment: ["PW=${DB_PW}"] } }',
    '.env': 'DB_PW=plum7',
  });
  expect(file('variables.sh').match(/plum7/g)).toHaveLength(1);
});

it('names the lines to read before committing', () => {
  const { file, changes } = converted('services:\n  app:\n    image: a # ours\n    command: [serve, --fast]');
  const lineOf = (text: string): number =>
    file('stack.yml')
      .split('\n')
      .findIndex((line) => line.includes(text)) + 1;
  expect(changes.find(({ kind }) => kind === 'free-text')?.what.en).toContain(
    `${lineOf('# ours')} (#), ${lineOf('- serve')}–${lineOf('--fast')} (app.command).`,
  );
});

describe('a variable stays one', () => {
  const valueIn = (result: ReturnType<typeof written>, text: unknown, before = ''): string =>
    result.sh(`${before}\n. ./variables.sh; printf %s "${String(text)}"`);

  it.each([
    ['${TAG:-}', '', ''],
    ['${TAG}', 'TAG=old', 'old'],
    ['${TAG:-private}', '', 'private'],
    ['me:${TAG}@example.org', 'TAG=old', 'me:old@example.org'],
    ['${OTHER:-${TAG:-old}}', '', 'old'],
  ])('%s, with .env as %j', (text, env, value) => {
    const project = JSON.stringify({ services: { app: { image: 'a', environment: { MAIL_PASSWORD: text } } } });
    using result = written({ 'compose.yaml': project, '.env': env });
    const { MAIL_PASSWORD: spelled } = result.stack.services['app']!['environment'] as Record<string, string>;
    expect(valueIn(result, spelled)).toBe(value);
    expect(valueIn(result, spelled, 'export TAG=new')).toBe(value.replace(/old|private|^$/, 'new'));
  });

  it('also if its value is only given for loading variables.sh', () => {
    using result = written('services: { app: { image: "app:${TAG:-1}" } }');
    expect(result.sh(`bash -c 'TAG="2 b" . ./variables.sh; printenv TAG'`)).toBe('2 b\n');
  });

  it("and a new tag ends the hold on today's image", () => {
    using result = written('services: { db: { image: "store:${TAG:-latest}", volumes: [/data] } }');
    const image = String(result.stack.services['db']?.['image']);
    result.sh('echo export STACK_DIGEST_DB=@sha256:1 > versions.sh');
    expect([valueIn(result, image), valueIn(result, image, 'export TAG=2')]).toEqual([
      'store:latest@sha256:1',
      'store:2',
    ]);
    expect(valueIn(result, '$STACK_DIGEST_DB', 'sed -i s/latest/3/ stack.yml')).toBe('');
  });

  it("without giving its value to the next app, or to the shell's programs", () => {
    const project = 'services: { a: { image: a, environment: ["A=${PASSWORD:-}", "B=${NODE_OPTIONS:-}"] } }';
    using first = written({ 'compose.yaml': project, '.env': 'PASSWORD=first\nNODE_OPTIONS=--require=x' });
    using second = written({ 'compose.yaml': project, '.env': 'PASSWORD=second' });
    using third = written(project);
    const load = `cd ${first.path}; unset NODE_OPTIONS; . ./variables.sh; cd - >/dev/null`;
    expect([second, third].map((each) => valueIn(each, '$PASSWORD $NODE_OPTIONS', load))).toEqual(['second ', ' ']);
    const shell = JSON.parse(first.sh(`${load}; node -p 'JSON.stringify(process.env)'`)) as Record<string, string>;
    expect([shell['PASSWORD'], withoutLoaded(shell)['PASSWORD']]).toEqual(['first', undefined]);
  });
});

it('has a shell expand a text as Compose does', async () => {
  const pieces = ['a', ' ', '$$', '$A', '${A}', '${B:-', '${A:+', '}', '"', "'", '\\', '`', '!', '~', '한'];
  const variables = new Map([['A', 'x "y']]);
  const texts = (await fc.sample(fc.array(fc.constantFrom(...pieces), { maxLength: 6 }), { numRuns: 400 })).map(
    (parts) => parts.join(''),
  );
  const cases = texts.flatMap((text) => {
    const [value, word] = [underCompose(text, { variables }), shellTemplate(text)];
    return value === undefined || word === undefined ? [] : { value, word };
  });
  expect(cases.length).toBeGreaterThan(100);
  const input = cases.map(({ word }) => `printf '%s\\n' ${word}`).join('\n');
  for (const shell of ['sh', 'bash']) {
    const { stdout } = spawnSync(shell, { input, encoding: 'utf8', env: { PATH: process.env['PATH'], A: 'x "y' } });
    expect(stdout.split('\n').slice(0, -1)).toEqual(cases.map(({ value }) => value));
  }
});
