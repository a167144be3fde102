import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { groups } from './cases.ts';

/*
 * node tests/fuzz/huge/run.ts [GROUP...]: gives every program huge arguments, in child processes with a cap on memory and
 * time, and lists the lines that take a lab down. A group is a program's name, or one of those in written.ts.
 */

const megabytes = 768;
/** Milliseconds of real time for one line. This only ends a hang: the child measures CPU time. */
const timeLimit = 45_000;

const names = process.argv.length > 2 ? process.argv.slice(2) : Object.keys(groups);
const unknown = names.find((name) => !Object.hasOwn(groups, name));
if (unknown !== undefined) throw new Error(`unknown group ${unknown}`);
const lines = names.flatMap((name) => groups[name]!);
let failures = 0;

function report(index: number, reason: string): void {
  failures++;
  console.log(`${lines[index]!}\n    ${reason}`);
}

/** Runs lines until the child process ends. Returns the index of the first line that it hasn't tried. */
async function runFrom(first: number): Promise<number> {
  const args = [`--max-old-space-size=${megabytes}`, `${import.meta.dirname}/child.ts`, String(first), ...names];
  const child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'ignore'] });
  const closed = once(child, 'close');
  const timer = setTimeout(() => child.kill('SIGKILL'), timeLimit);
  let index = first;
  for await (const message of createInterface(child.stdout)) {
    if (message.startsWith('>')) index = Number(message.slice(2));
    else report(index, message.slice(2));
    timer.refresh();
  }
  await closed;
  clearTimeout(timer);
  if (child.exitCode === 0) return lines.length;
  report(index, child.killed ? 'hangs' : `crashes (${child.signalCode ?? child.exitCode}), probably out of memory`);
  return index + 1;
}

for (let next = 0; next < lines.length;) next = await runFrom(next);
console.log(`${lines.length} lines, ${failures} failed`);
process.exitCode = failures > 0 ? 1 : 0;
