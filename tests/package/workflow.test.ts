import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, inject, it, onTestFinished } from 'vitest';
import { parse } from 'yaml';
import { blocksOf } from './blocks.ts';
import { User } from './user.ts';

/* Runs the manual's GitHub workflow for rehearsals, in a repository with variables and packages of its own. */

const { env, jobs } = parse(
  blocksOf('docs/guides/rehearsal.md').find(({ text }) => text.includes('runs-on'))!.text,
) as {
  env: Record<string, string>;
  jobs: { rehearse: { steps: { run?: string }[] } };
};

const stack = 'services:\n  web:\n    image: nginx:${TAG:?}\n';

it.for([
  ['an unchanged file', stack, stack, 0],
  ['a bad change', stack, `${stack}    networks: [missing]\n`, 1],
  ['a new file', undefined, stack, 0],
] as const)('checks a pull request with %s', { tags: 'full' }, ([, before, after, expected]) => {
  const user = new User();
  onTestFinished(() => user.leave());
  const write = (file: string, text: string): void => writeFileSync(join(user.folder, file), text);
  const commit = 'git add -A && git -c user.name=a -c user.email=a@example.org commit --allow-empty -m change';
  mkdirSync(join(user.folder, 'deploy'));
  // Installing fails, or installs nothing, if npm reads either of these.
  write('package.json', JSON.stringify({ dependencies: { own: 'file:missing.tgz' }, scripts: { install: 'exit 1' } }));
  write('.npmrc', 'dry-run=true\n');
  write(env['STACK_VARIABLES']!, 'TAG=1.27\n');
  if (before) write(env['STACK_FILE']!, before);
  user.run('sh', ['-c', `git init && ${commit}`]);
  write(env['STACK_FILE']!, after);
  user.run('sh', ['-c', commit]);

  const temp = mkdtempSync(join(user.folder, '../runner-'));
  const summary = join(temp, 'summary.md');
  const runner = { ...env, SWARMBOX_PACKAGE: inject('packageFile'), RUNNER_TEMP: temp, GITHUB_STEP_SUMMARY: summary };
  const steps = jobs.rehearse.steps.flatMap(({ run }) => (run ? user.run('bash', ['-ec', run], runner) : []));
  const output = steps.map(({ stdout, stderr }) => stdout + stderr).join('');
  expect(
    steps.map(({ status }) => status),
    output,
  ).toEqual([0, expected]);
  expect(output.includes('::error file=deploy/shop.yml,line=4')).toBe(expected === 1);
  expect(readFileSync(summary, 'utf8')).toContain('shop');
  expect(user.run('git', ['status', '--porcelain']).stdout).toBe('');
});
