import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';

// Windows has no signals that a program could send itself and catch.
it.runIf(process.platform !== 'win32')('lets Ctrl-C end the program only after the writing', () => {
  const program = `
    import { writeSync } from 'node:fs';
    import { uninterrupted } from '${new URL('../../../src/cli/uninterrupted.ts', import.meta.url).href}';
    await uninterrupted(() => {
      process.kill(process.pid, 'SIGINT');
      writeSync(1, 'whole');
    });
    writeSync(1, ' and more');`;
  const ended = spawnSync(process.execPath, ['--input-type=module', '-e', program], { encoding: 'utf8' });
  expect(ended).toMatchObject({ stdout: 'whole', signal: 'SIGINT' });
});
