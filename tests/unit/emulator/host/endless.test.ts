// @module-tag slow
import { expect, it } from 'vitest';
import type { Program } from '../../../../src/emulator/host/index.ts';
import { bash, machine, run } from '../bash/machine.ts';

/** Runs a program, then another one on the same machine. */
async function after(program: Program): Promise<{ err: string; next: string }> {
  const on = machine();
  on.host.root.files.writeProgram('/usr/bin/spin', program);
  const { err } = await run(['spin'], '', on);
  return { err, next: (await run(['echo', 'alive'], '', on)).out };
}

const stopped = { err: 'spin: stopped by Swarmbox, as it computes too much at once\n', next: 'alive\n' };

it('stops a program that keeps waiting for data that are already there', async () => {
  expect(
    await after(function* () {
      for (;;)
        yield (resume) => {
          resume.value(undefined);
          return undefined;
        };
    }),
  ).toEqual(stopped);
});

it('stops work on files that never ends', async () => {
  expect(
    await after(function* (self) {
      while (self.space.files.exists('/etc'));
      yield* self.print('');
      return 0;
    }),
  ).toEqual(stopped);
});

it('has names and paths as long as those of Linux', async () => {
  const { err } = await bash('touch $(printf "%0256d" 1)');
  expect(err).toContain('File name too long');
});
