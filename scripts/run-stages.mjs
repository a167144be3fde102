import { spawn } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { stages } from './stages.mjs';

/** Lines that are repeated at the end of each stage that failed: the test programs list their failures last. */
const repeated = 60;
/** @type {{ name: string; tail: string }[]} */
const failed = [];
let count = 0;

// What the stages found this machine to lack (see lacking.ts), a line each.
const folder = mkdtempSync(join(tmpdir(), 'swarmbox-test-'));
const lacks = join(folder, 'lacking');
writeFileSync(lacks, '');
process.env.SWARMBOX_LACKING = lacks;
// Tests start hundreds of processes, and each would otherwise strip the types from the emulator and compile it again.
process.env.NODE_COMPILE_CACHE ??= join(folder, 'compiled');

/**
 * Runs a stage and notes whether it passed.
 *
 * @param {string} name
 * @param {boolean} held whether its output is held back until it ends
 * @returns {Promise<void>}
 */
export function run(name, held = false) {
  const [command, proves] = stages[name];
  count++;
  const start = performance.now();
  const head = `\n── ${name}: ${proves}\n`;
  if (!held) process.stdout.write(head);
  // On a terminal, programs that keep it busy show their progress in place: they get the terminal itself.
  const passes = !held && process.stdout.isTTY;
  const child = spawn(command, {
    stdio: passes ? 'inherit' : ['ignore', 'pipe', 'pipe'],
    shell: true,
  });
  const output = [];
  for (const stream of passes ? [] : [child.stdout, child.stderr])
    stream.on('data', (piece) => {
      output.push(piece);
      if (!held) process.stdout.write(piece);
    });
  return new Promise((done) => {
    child.on('close', (status) => {
      const text = Buffer.concat(output).toString();
      if (held) process.stdout.write(head + text);
      const seconds = Math.round((performance.now() - start) / 1000);
      console.log(`── ${name} ${status === 0 ? 'passed' : 'FAILED'} in ${seconds} s`);
      if (status !== 0) failed.push({ name, tail: text.trimEnd().split('\n').slice(-repeated).join('\n') });
      done();
    });
  });
}

/**
 * Prints how each failed stage ended, how many passed, which failed, and in the last line what the machine lacks; the exit status
 * is 1 where any failed.
 */
export function close() {
  for (const { name, tail } of failed) if (tail) console.log(`\n── How ${name} ended\n${tail}`);
  console.log(`\n${count - failed.length} passed, ${failed.length} failed`);
  for (const { name } of failed) console.log(`  ${name}`);
  const lacking = [...new Set(readFileSync(lacks, 'utf8').split('\n').filter(Boolean))];
  if (lacking.length > 0) console.log(`Lacking here: ${lacking.join('; ')}`);
  rmSync(folder, { recursive: true });
  process.exitCode = failed.length === 0 ? 0 : 1;
}
