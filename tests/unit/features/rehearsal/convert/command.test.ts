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
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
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

  expect(convert('--out', out, '--choose', 'image=ssh').stderr).toContain('Did you mean "images"?');
  appendFileSync(join(out, '.gitignore'), '!/stack.yml\n');
  expect(convert('--out', out, '--choose', 'images=ssh').status).toBe(0);

  appendFileSync(join(out, 'stack.yml'), '# mine\n');
  for (const target of [out, project]) expect(convert('--out', target).status).toBe(2);
  expect(readFileSync(join(out, 'stack.yml'), 'utf8')).toContain('# mine');
  expect(readdirSync(project)).toEqual(['compose.yaml']);
});

it("reads an --env-file itself, from any folder, and doesn't run the code that it names", () => {
  const folder = mkdtempSync(join(tmpdir(), 'swarmbox-convert-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const project = join(folder, 'shop');
  mkdirSync(project);
  writeFileSync(join(project, 'compose.yaml'), 'services: { web: { image: "nginx:${TAG:?}" } }');
  writeFileSync(join(project, 'prod.env'), 'TAG=1.27\nNODE_OPTIONS="--require ./tracing.cjs"\n');
  writeFileSync(join(project, 'tracing.cjs'), 'process.exit(77)');
  // As npm installs it.
  const swarmbox = join(folder, 'swarmbox');
  symlinkSync(resolve('scripts/swarmbox.mjs'), swarmbox);
  const status = (cwd: string, line: string) => spawnSync(swarmbox, line.split(' '), { cwd }).status;

  expect(status(folder, 'convert shop --env-file prod.env --out outer')).toBe(0);
  expect(status(project, 'convert . --env-file=prod.env --out ../inner')).toBe(0);
  expect(readFileSync(join(folder, 'inner/variables.sh'), 'utf8')).toContain("TAG '1.27'");
  expect(status(project, 'rehearse --env-file prod.env --changes --hosts 1 compose.yaml')).toBe(0);
});
