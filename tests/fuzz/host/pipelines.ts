import { equal, ok } from 'node:assert/strict';
import * as fc from 'fast-check';
import { advanceTo, createLab, headerOf, type Lab } from '../../../src/lab/index.ts';
import { execute } from '../../../src/lab/run/exec.ts';
import type { Host } from '../../../src/emulator/host/index.ts';
import { programs } from '../../../src/emulator/programs/all.ts';
import { second } from '../../../src/emulator/sim/index.ts';

/*
 * Random command lines: programs with random arguments, in pipelines, redirections, background jobs, subshells and loops.
 * No line reads a file that it writes: a program that reads its own output could run without end.
 */

/** Programs that switch the machine off, end other processes, or never end, as `httping` does on an unknown name. */
const excluded = new Set(['nc', 'httping', 'reboot', 'poweroff', 'shutdown', 'halt', 'kill', 'killall', 'pkill']);
const names = [
  ...Object.keys(programs).filter((name) => !excluded.has(name)),
  'echo',
  'printf',
  'read',
  'test',
  'nosuch',
];

const words = [
  ...['-n', '-c', '-l', '-a', '-e', '-r', '-f', '-x', '-i', '-v', '-1', '-', '--', '--help', '-n1', '-d:', '-f2'],
  ...['/etc/passwd', '/etc', '/etc/group', 'nosuch', '.', '..', '*', "''", 'a', '0', '1', '3', '99999999', '-5', '0.2'],
  ...["'s/o/0/g'", "'$!d'", "'{print $1}'", "'BEGIN{while(i++<9)print i}'", "'^r.*t'", "'['", "'(a|b)+'", 'localhost'],
  ...['"$(cat)"', '$RANDOM', '%1', '+%s', 'é', "'a b'", '{a,b}', 'bash', 'cat', "'%d %s\\n'"],
];

const command = fc
  .tuple(fc.constantFrom(...names), fc.array(fc.constantFrom(...words), { maxLength: 3 }))
  .map(([name, args]) => [name, ...args].join(' '));

const pipeline = fc.array(command, { minLength: 1, maxLength: 4 }).map((commands) => commands.join(' | '));

const shapes: readonly ((a: string, b: string) => string)[] = [
  (a) => a,
  (a) => `yes | ${a}`,
  (a) => `${a} < /etc/passwd`,
  (a) => `${a} > /tmp/a 2>&1`,
  (a) => `( ${a} ) 2>&1 | tail -3`,
  (a, b) => `${a} && ${b} || echo no`,
  (a, b) => `${a} & ${b}; wait`,
  // Killing a pipeline ends only its last command, and the others might never end.
  (a) => `${a.split(' | ')[0]!} & sleep 0.2; kill $!`,
  (a) => `echo "$(${a})"`,
  (a, b) => `for i in 1 2 3; do ${a}; done | ${b}`,
  (a) => `while read line; do echo "$line"; done < /etc/passwd | ${a}`,
  (a) => `timeout 1 ${a}`,
  (a, b) => `diff <(${a}) <(${b})`,
  (a) => `cat <<< "a\nb" | ${a}`,
];

const line = fc.tuple(fc.constantFrom(...shapes), pipeline, pipeline).map(([shape, first, then]) => shape(first, then));

/** Command lines, run one after another. */
export interface Pipelines {
  readonly seed: string;
  readonly operations: readonly string[];
}

export const pipelines: fc.Arbitrary<Pipelines> = fc.record({
  seed: fc.nat(1_000_000).map(String),
  operations: fc.array(line, { minLength: 4, maxLength: 12, size: 'max' }),
});

/** Checks that each line ends (by itself, by Ctrl-C or by SIGKILL) without an internal error and leaves no process. */
export async function checkPipelines({ seed, operations }: Pipelines): Promise<void> {
  const lab = createLab(headerOf({ hosts: [{ name: 'host', address: '192.168.99.101' }] }, seed));
  await advanceTo(lab, lab.now + second);
  const host = lab.cluster.machines.get('host')?.host;
  ok(host);
  // A shell may still be told to reboot, as in `last | sh`. That ends the case.
  for (const line of operations) if (host.powered) await checkLineEnds(lab, host, line);
}

async function checkLineEnds(lab: Lab, host: Host, typed: string): Promise<void> {
  const before = [...host.root.processes.keys()];
  const running = execute(host, typed);
  for (const signal of ['SIGINT', 'SIGKILL', undefined] as const) {
    for (let tenth = 0; running.exit === undefined && tenth < 20; tenth++) await advanceTo(lab, lab.now + second / 10);
    if (!host.powered) return;
    if (running.exit !== undefined) break;
    ok(signal, `goes on after SIGKILL: ${typed}`);
    running.signal(signal);
  }
  equal(/internal error/.exec(running.stdout + running.stderr)?.[0], undefined, `${typed}\n${running.stderr}`);
  ok(running.exit !== undefined && running.exit >= 0 && running.exit < 256, typed);
  // Wait for background jobs: a query to a name server that does not answer is repeated.
  const left = (): string[] =>
    [...host.root.processes.values()]
      .filter(({ pid }) => !before.includes(pid))
      .map(({ argv, state }) => `${state} ${argv.join(' ')}`);
  for (let waited = 0; waited < 30 && left().length > 0; waited += 2) await advanceTo(lab, lab.now + 2 * second);
  equal(left().join('; '), '', typed);
}
