import { expect, it } from 'vitest';
import { ProgressDisplay } from '../../../../src/features/rehearsal/cli/progress.ts';

function displayed(isTTY: boolean, isText = true) {
  const printed = { stdout: '', stderr: '' };
  const stream = (name: keyof typeof printed) => ({ isTTY, write: (text: string) => (printed[name] += text) });
  const display = new ProgressDisplay(
    { stdout: stream('stdout'), stderr: stream('stderr') },
    { name: 'shop', isText, isLong: true },
  );
  display.callbacks.onChanges([{ service: 'web', change: 'made', fields: [], replaced: 0, ran: 0 }], undefined);
  display.callbacks.onProgress({ trial: 'node a', done: 2, total: 6 });
  display.clear();
  return { ...printed, hasPrintedChanges: display.hasPrintedChanges };
}

it('shows a terminal the changes first, and erases its progress line', () => {
  expect(displayed(true)).toEqual({
    stdout: 'What changes in shop\n  + web: created\n\n',
    stderr: ['', 'Deploying …', '', 'Trying a failure of a (2 of 6 trials done) …', ''].join('\r\u001b[K'),
    hasPrintedChanges: true,
  });
});

it('leaves piped output and other formats whole, and logs progress as plain lines', () => {
  expect(displayed(false)).toEqual({
    stdout: '',
    stderr: 'Trying a failure of a (2 of 6 trials done) …\n',
    hasPrintedChanges: false,
  });
  expect(displayed(true, false)).toMatchObject({ stdout: '', hasPrintedChanges: false });
});
