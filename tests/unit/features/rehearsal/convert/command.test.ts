// @module-tag slow
import { spawnSync } from 'node:child_process';
import {
  appendFileSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';

it('asks for a decision, replaces its own draft, and never what somebody has edited', () => {
  const folder = mkdtempSync(join(tmpdir(), 'swarmbox-convert-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const [project, out] = [join(folder, 'shop'), join(folder, 'swarm')];
  mkdirSync(project);
  writeFileSync(
    join(project, 'compose.yaml'),
    'services: { web: { build: ., environment: { PASSWORD: "it\'s $$5" } } }',
  );
  const convert = (...args: string[]) =>
    spawnSync(process.execPath, ['scripts/swarmbox.mjs', 'convert', project, ...args], { encoding: 'utf8' });

  expect(convert('--out', out)).toMatchObject({
    status: 1,
    stdout: expect.stringMatching(/--choose images=ssh[^]*Not ready/) as string,
  });
  expect(convert('--out', out, '--choose', 'images=ssh')).toMatchObject({
    status: 0,
    stdout: expect.stringMatching(/the same.*\nWrote the stack shop/) as string,
  });
  expect(statSync(join(out, 'variables.sh')).mode & 0o777).toBe(0o600);
  const loaded = spawnSync('bash', ['-c', '. ./variables.sh; echo "$STACK_ENV_PASSWORD"'], {
    cwd: out,
    encoding: 'utf8',
  });
  expect(loaded.stdout).toBe("it's $5\n");

  appendFileSync(join(out, 'stack.yml'), '# mine\n');
  for (const target of [out, project]) expect(convert('--out', target).status).toBe(2);
  expect(readFileSync(join(out, 'stack.yml'), 'utf8')).toContain('# mine');
  expect(readdirSync(project)).toEqual(['compose.yaml']);
});
