// @module-tag slow
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { fenced } from './pages.ts';

const folder = mkdtempSync(join(tmpdir(), 'swarmbox-test-'));
afterAll(() => rmSync(folder, { recursive: true }));
writeFileSync(join(folder, 'one.md'), fenced('docker network create net\ndocker scout'));
writeFileSync(join(folder, 'two.md'), `Text\n\n${fenced("docker network rm net\nprintf '::error::*x*\\n'; false")}`);
writeFileSync(join(folder, 'korean.md'), Buffer.from('bdbabff9c0bb20b8b8b5e9b0ed20b0aac0bb', 'hex'));

const swarmboxTest = (...args: string[]) =>
  spawnSync(process.execPath, [resolve('scripts/swarmbox.mjs'), 'test', ...args], {
    cwd: folder,
    encoding: 'utf8',
    env: { ...process.env, GITHUB_STEP_SUMMARY: join(folder, 'summary.md') },
  });

it("passes a page although a command isn't emulated", () => {
  const { status, stdout } = swarmboxTest('one.md', '--json');
  expect(status).toBe(0);
  expect(JSON.parse(stdout)).toMatchObject({
    passed: true,
    counts: { passed: 1, 'not tested': 1 },
    commands: [{ file: 'one.md', line: 2, host: 'manager1', exitCode: 0 }, { status: 'not tested' }],
  });
});

it("runs several pages on one swarm, and reports a failure to GitHub with the page's text as text", () => {
  const { status, stdout } = swarmboxTest('one.md', 'two.md', '--format', 'github');
  expect(status).toBe(1);
  expect(stdout).toContain("two.md:5: failed: printf '::error::*x*\\n'; false\n");
  expect(stdout).toContain('Failed: 2 passed, 1 failed, 1 not tested.\n');
  expect(stdout.match(/^\s*::\w+ \S+/gm)).toEqual([
    '::notice file=one.md,line=3,title=not',
    '::error file=two.md,line=5,title=failed::It',
  ]);
  expect(readFileSync(join(folder, 'summary.md'), 'utf8')).toContain('### Failed: two.md:5');
});

it('asks for the files beside a page, and copies them to the first host', () => {
  writeFileSync(join(folder, 'setup.sh'), '#!/bin/sh\r\ndocker network create net\r\n');
  writeFileSync(join(folder, 'script.md'), fenced('./setup.sh\ndocker network rm net'));
  expect(swarmboxTest('script.md').stdout).toMatch(/add "--files \."[^]*nothing was tested: 2 not tested/);
  expect(swarmboxTest('script.md', '--files', '.').stdout).toBe('OK: 2 passed.\n');
  expect(swarmboxTest('script.md', '--files', '.', '--exclude', './setup.sh').status).toBe(1);
});

it('lists the blocks that it has ignored, with the reason, in every format', () => {
  const stack = 'services:\n  web:\n    image: nginx';
  const page = [
    `Run this:\n\n${fenced('hostname')}${fenced('manager1', '')}`,
    `Edit it:\n\n${fenced('vi a.yml')}${fenced(stack, 'yaml')}<!-- swarmbox skip -->\n${fenced('reboot')}`,
    `Add this to a.yml:\n\n${fenced('services: {}', 'yaml')}`,
    `Change compose.yml:\n\n${fenced('ports: [80]', 'yaml')}`,
    `In short:\n\n${fenced(`${stack}\n    ...`, 'yaml')}`,
    `Or:\n\n${fenced('docker ps', 'fish')}Next:\n\n${fenced('Get-Service', 'sh')}`,
  ];
  writeFileSync(join(folder, 'ignored.md'), page.join(''));
  const { ignored, counts } = JSON.parse(swarmboxTest('ignored.md', '--json').stdout) as Record<string, unknown>;
  expect(counts).toMatchObject({ passed: 2, skipped: 1 });
  expect(ignored).toEqual(
    [
      ['services: {}', 'It adds to a.yml'],
      ['ports: [80]', 'swarmbox file=compose.yml'],
      ['services:', 'It leaves lines out'],
      ['docker ps', 'A block of "fish"'],
      ['Get-Service', 'No command was found'],
    ].map(([text, reason]) => ({
      file: 'ignored.md',
      line: expect.any(Number),
      text,
      reason: expect.stringContaining(reason!),
    })),
  );
  const { status, stdout } = swarmboxTest('ignored.md', '--strict', '--format', 'github');
  expect(status).toBe(0);
  expect(stdout).toMatch(/^ignored\.md:31: ignored: services: \{\}\n +It adds to[^]*5 blocks ignored\.\n::notice /);
  expect(readFileSync(join(folder, 'summary.md'), 'utf8')).toContain('### Ignored blocks');
});

it('fails with --strict unless everything was tested', () => {
  expect(swarmboxTest('one.md', '--strict')).toMatchObject({
    status: 1,
    stdout: expect.stringContaining('Failed: 1 passed'),
  });
});

it.each([
  [['--set', 'version', 'one.md'], '--set needs NAME=VALUE'],
  [['--files', 'one.md', 'one.md'], '--files needs a folder'],
  [['none.md'], "none.md: This file doesn't exist."],
  [['.'], 'This is a folder.'],
  [['korean.md'], "korean.md: This doesn't look like a text file. Save it as UTF-8 and try again."],
  [['--hosts', 'a b!', 'one.md'], 'hosts: write NAME or NAME=ADDRESS'],
])('refuses %j', (args, message) => {
  expect(swarmboxTest(...args)).toMatchObject({ status: 2, stdout: '', stderr: expect.stringContaining(message) });
});

it('fails if nothing was tested, but not for one page without commands among others', () => {
  writeFileSync(join(folder, 'prose.md'), 'Nothing to run.\n');
  expect(swarmboxTest('prose.md')).toMatchObject({ status: 1, stdout: 'Failed: no commands were found.\n' });
  expect(swarmboxTest('prose.md', 'one.md').status).toBe(0);
});
