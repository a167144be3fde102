import { spawnSync } from 'node:child_process';
import { globSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { packageVersion } from '../../../src/cli/package-folder.ts';
import { comparedVersions } from '../../support/docker-client.ts';

interface Job {
  readonly uses?: string;
  readonly needs?: readonly string[];
  readonly permissions?: Readonly<Record<string, string>>;
  readonly steps?: readonly object[];
}

it.each(globSync('.github/workflows/*.yml'))('%s can only write after the tests, in a job without our code', (file) => {
  const { permissions, jobs } = parse(readFileSync(file, 'utf8')) as { permissions: object; jobs: Record<string, Job> };
  expect(permissions).toEqual({ contents: 'read' });
  for (const job of Object.values(jobs).filter((each) => Object.values(each.permissions ?? {}).includes('write'))) {
    expect(job.needs?.map((name) => jobs[name]?.uses)).toContain('./.github/workflows/test.yml');
    expect(JSON.stringify(job.steps)).not.toContain('actions/checkout');
  }
});

it('installs the Docker clients that the tests compare with', () => {
  expect(readFileSync('.github/workflows/test.yml', 'utf8')).toContain(Object.values(comparedVersions).join(' '));
});

it('refuses to release a tag of another version', () => {
  const { status, stderr } = spawnSync('bash', ['.ci/release', 'v0.0.1', '.'], { encoding: 'utf8' });
  expect(status).toBe(1);
  expect(stderr).toContain(`the tag must be v${packageVersion()}`);
});

it('has the current version in the changelog', () => {
  expect(readFileSync('CHANGELOG.md', 'utf8').split(/\r?\n/)).toContain(`## ${packageVersion()}`);
});
