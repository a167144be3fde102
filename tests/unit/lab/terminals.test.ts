import { expect, it } from 'vitest';
import { second } from '../../../src/emulator/sim/index.ts';
import { advanceTo, createLab, headerOf, runCommand, type Input, type Lab } from '../../../src/lab/index.ts';

function open(): Lab {
  const lab = createLab(headerOf({ hosts: [{ name: 'one', address: '192.168.99.101' }] }, 'terminals'));
  lab.input({ type: 'terminal.open', terminal: 't', host: 'one', cols: 80, rows: 24 });
  return lab;
}

async function give(lab: Lab, input: Input): Promise<void> {
  lab.input(input);
  await advanceTo(lab, lab.now + second);
}

it('ends what runs on a terminal when it is closed, and the lab goes on', async () => {
  const lab = open();
  await give(lab, { type: 'terminal.input', terminal: 't', data: 'sleep 1000\r' });
  expect(lab.view().terminals['t']).toEqual({ host: 'one', running: 'sleep 1000', idle: false, ignoresInput: true });
  await give(lab, { type: 'terminal.close', terminal: 't' });
  expect(lab.view().terminals).toEqual({});
  expect((await runCommand(lab, 'one', 'pgrep sleep')).stdout).toBe('');
});

it('starts a new shell on a terminal whose shell has ended', async () => {
  const lab = open();
  await give(lab, { type: 'terminal.input', terminal: 't', data: 'exit\r' });
  expect(lab.view().terminals['t']).toEqual({ host: 'one', running: '-bash', idle: true, ignoresInput: false });
});

it.each([
  ['ping localhost', true],
  ['while true; do sleep 3; done', true],
  ['watch date', true],
  ['docker events', true],
  ['cat', false],
  ['cat | sort > sorted', false],
  ['cat <<EOF', false],
  ['read answer', false],
  ['seq 100 | less', false],
  ['top', false],
  ['docker system prune', false],
  ['docker login', false],
  ['ssh localhost', false],
])('says whether %j ignores its input', async (line, ignoresInput) => {
  const lab = open();
  await give(lab, { type: 'terminal.input', terminal: 't', data: `${line}\r` });
  expect(lab.view().terminals['t']).toMatchObject({ ignoresInput });
});
