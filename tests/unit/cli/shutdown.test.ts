import { spawn, type ChildProcess } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';

let folder: string;
let child: ChildProcess | undefined;
beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'ending-'))));
afterEach(() => {
  // Remaining processes belong to the program's process group.
  try {
    process.kill(-(child?.pid ?? 0), 'SIGKILL');
  } catch {
    // No process remains.
  }
  rmSync(folder, { recursive: true, force: true });
});

/** A program that creates a file, and removes it when it gets a signal to end. */
const program = (file: string): string =>
  `import { rmSync, writeFileSync } from 'node:fs';
import { endWhenTold } from './src/cli/shutdown.ts';
endWhenTold(() => rmSync('${file}'));
writeFileSync('${file}', '');
setInterval(() => undefined, 1000);`;

// npx waits for `sh`, which waits for the program. The word after the program keeps the shell from replacing itself by
// it.
it.each([
  ['it is told to end', (command: string) => `exec ${command}`, 'SIGINT'],
  ['the shell that waits for it is', (command: string) => `${command}; true`, 'SIGHUP'],
  ['what started that shell is', (command: string) => `sh -c "${command}; true"; true`, 'SIGTERM'],
] as const)('a program ends when %s', async (_, line, signal) => {
  const file = join(folder, 'runs');
  const command = line(`$NODE --input-type=module -e \\"$PROGRAM\\"`).replaceAll(
    '\\"',
    signal === 'SIGTERM' ? '\\"' : '"',
  );
  const env = { ...process.env, NODE: process.execPath, PROGRAM: program(file) };
  child = spawn('sh', ['-c', command], { stdio: 'ignore', env, detached: true });
  await expect.poll(() => existsSync(file)).toBe(true);
  child.kill(signal);
  await expect.poll(() => existsSync(file)).toBe(false);
});
