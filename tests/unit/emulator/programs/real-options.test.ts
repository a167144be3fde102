// @module-tag slow
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { synopses } from '../../../../src/emulator/bash/builtins/synopses.ts';
import { programs } from '../../../../src/emulator/programs/all.ts';
import { bash, machine, run, type Result } from '../bash/machine.ts';

/** Runs a program of any package on a host, and kills it if it keeps running. */
function attempt(argv: readonly string[], on = machine()): Promise<Result> {
  on.host.powerOn();
  on.host.root.files.writeProgram(`/usr/local/sbin/${argv[0]!}`, programs[argv[0]!]!);
  return run(['/usr/bin/timeout', '-sKILL', '0.3', ...argv], '', on);
}

/** For these, a word with a dash is an operand like any other. */
const WITHOUT_OPTIONS = ['[', 'echo', 'expr', 'false', 'printf', 'test', 'true'];

describe("the real programs' options", () => {
  const realOptions = JSON.parse(readFileSync('src/emulator/programs/shared/real-options.json', 'utf8')) as Record<
    string,
    string
  >;
  const lists = Object.entries(realOptions).filter(
    ([command]) => !WITHOUT_OPTIONS.includes(command.replace('busybox ', '')),
  );

  it.each(lists)('are never called invalid by %s', async (command, list) => {
    const on = machine();
    if (command.startsWith('busybox ')) on.host.root.files.writeFile('/bin/busybox', '');
    const wrong: string[] = [];
    for (const option of list.split(' ')) {
      const { err } = await attempt([...command.replace('busybox ', '').split(' '), option], on);
      if (
        /(invalid|unrecognized|unknown|illegal) (option|switch|flag|predicate)|is unknown|not understood|internal error/i.test(
          err,
        )
      )
        wrong.push(option);
    }
    expect(wrong.join(' ')).toBe('');
  });

  it.each([...synopses].filter(([name]) => /^[a-z]+$/.test(name)))(
    'are never called invalid by the builtin %s',
    async (name, synopsis) => {
      for (const letter of synopsis.match(/(?<=[ [|]-)[a-zA-Z]+/g)?.join('') ?? '')
        expect((await bash(`${name} -${letter}`)).err).not.toContain(`-${letter}: invalid option`);
    },
  );

  it.each(Object.keys(programs).filter((name) => !WITHOUT_OPTIONS.includes(name)))(
    'are all that %s accepts',
    async (name) => {
      const { err, status } = await attempt([name, '--made-up']);
      expect(err).toMatch(/made-up|Swarmbox|usage|option|syntax|bad command line/i);
      expect(status).not.toBe(0);
    },
  );
});
