import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { Passes } from '../../../scripts/test/passes.ts';
import { runStages, type RunOptions } from '../../../scripts/test/run.ts';
import type { Stage } from '../../../scripts/test/stages.ts';

/** A repository whose stages note that they ran. `run` returns the result, followed by their names. */
function project() {
  const root = mkdtempSync(join(tmpdir(), 'swarmbox-runner-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  execFileSync('git', ['init', '--quiet'], { cwd: root });
  const write = (name: string, text = ''): void => writeFileSync(join(root, name), text);
  write('.gitignore', 'node_modules\n*.log\n');
  const stage = (name: string, rest = 'true'): Stage => ({
    name,
    command: `cd "${root}" && echo ${name} >> ran.log && ${rest}`,
    runsAlone: true,
  });
  async function run(stages: readonly Stage[], options: RunOptions = {}): Promise<string> {
    write('ran.log');
    const result = await runStages(stages, {
      resume: true,
      passes: new Passes(root),
      print: () => undefined,
      ...options,
    });
    return [`${result}:`, ...readFileSync(join(root, 'ran.log'), 'utf8').split('\n')].join(' ').trim();
  }
  return { write, stage, run };
}

test('a resumed run repeats only what has not passed', async () => {
  const { write, stage, run } = project();
  const stages = [stage('a'), stage('b', 'test -f repaired.log'), stage('c')];
  expect(await run(stages)).toBe('failed: a b c');
  write('repaired.log');
  expect(await run(stages)).toBe('passed: b');
  expect(await run(stages)).toBe('passed:');
  expect(await run(stages, { resume: false })).toBe('passed: a b c');
});

test('a changed file makes every stage due again, even if it is not committed', async () => {
  const { write, stage, run } = project();
  const stages = [stage('a'), stage('b')];
  await run(stages);
  write('new.ts');
  expect(await run(stages)).toBe('passed: a b');
});

test('a run in parts is unfinished until its last part', async () => {
  const { stage, run } = project();
  const stages = [stage('a'), stage('b')];
  expect(await run(stages, { minutes: 0 })).toBe('unfinished: a');
  expect(await run(stages, { minutes: 0 })).toBe('passed: b');
});

test('a stage is not remembered if it left tests out, or if files changed while it ran', async () => {
  const { stage, run } = project();
  const stages = [
    stage('gap', 'echo Not tested here: Hugo'),
    stage('edit', 'touch new.ts'),
    stage('undo', 'rm new.ts'),
  ];
  await run(stages);
  expect(await run(stages)).toBe('passed: gap edit');
});

test('a later failure cancels a pass', async () => {
  const { write, stage, run } = project();
  const stages = [stage('a'), stage('flaky', 'test ! -f broken.log')];
  await run(stages);
  write('broken.log');
  await run(stages, { resume: false });
  expect(await run(stages)).toBe('failed: flaky');
});
