// @module-tag full
import { expect, test } from 'vitest';
import { createLab, headerOf, runCommand } from '../../../src/lab/index.ts';

const lab = createLab(headerOf({ hosts: [{ name: 'host', address: '192.168.99.101' }] }, 'output'));

const killed = (name: string): string => `${name}: stopped by Swarmbox, as it needs more than 64 MiB of memory\n`;

test.each([
  ['x=$(seq 99999999); echo ${#x}', '', killed('bash'), 137],
  ['seq 99999999 | sort | tail -1', '', killed('sort'), 0],
  ['grep a /dev/zero', '', killed('grep'), 137],
  ['seq 99999999 > /tmp/a', '', 'seq: write error: Swarmbox limits files to 16 MiB\n', 1],
  ['rm /tmp/a; seq 300000 | sort -n | tail -1', '300000\n', '', 0],
])('a text that is too long for a lab ends what would hold it: %s', async (line, stdout, stderr, exit) => {
  expect(await runCommand(lab, 'host', line)).toEqual({ stdout, stderr, exit });
});

test('grep skips the devices in a folder', async () => {
  expect(await runCommand(lab, 'host', 'grep -r root /dev')).toMatchObject({ stdout: '', exit: 1 });
});

test('a command whose output is too long for a lab is told that there is no space', async () => {
  const { stdout, stderr, exit } = await runCommand(lab, 'host', 'seq 99999999');
  expect([stderr, exit]).toEqual(['seq: write error: No space left on device\n', 1]);
  expect(stdout.startsWith('1\n2\n3\n')).toBe(true);
  expect(stdout.length).toBeGreaterThan(60_000_000);
});
