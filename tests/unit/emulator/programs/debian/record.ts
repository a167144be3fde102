import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { allCases, comparable, scriptOf } from './cases.ts';

/* Runs the cases with this machine's programs, as root on Debian 12. A case must only change its own directory. */

function outputOf(script: string): string {
  const cwd = mkdtempSync(join(tmpdir(), 'swarmbox-case-'));
  const env = { PATH: '/usr/bin', HOME: cwd, LC_ALL: 'C.UTF-8', TZ: 'UTC', GIT_CONFIG_NOSYSTEM: '1' };
  const { stdout } = spawnSync('bash', ['--norc', '-c', script], { cwd, env, encoding: 'utf8', timeout: 20_000 });
  rmSync(cwd, { recursive: true });
  return comparable(stdout);
}

process.umask(0o022);
for (const { path, setup, cases } of allCases)
  writeFileSync(path, setup + cases.map(({ line }) => `$ ${line}\n${outputOf(scriptOf(setup, line))}`).join(''));
