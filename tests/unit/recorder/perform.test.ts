import { release } from 'node:os';
import { expect, test } from 'vitest';
import type { CommandResult } from '../../conformance/recorder/lab/command.ts';
import { perform, type ScenarioHost } from '../../conformance/recorder/lab/perform.ts';
import { parseScenario } from '../../conformance/recorder/scenario.ts';

/** Performs a scenario on hosts that only note what they are told, and give the results in `answers`. */
async function performed(lines: string[], answers: Record<string, Partial<CommandResult>> = {}) {
  const calls: string[] = [];
  const note = (...words: unknown[]): Promise<void> => Promise.resolve(void calls.push(words.join(' ')));
  const host = (name: string): ScenarioHost => ({
    address: `${name}.address`,
    run: (line) =>
      line === 'fail'
        ? Promise.reject(new Error(`${name} is switched off`))
        : Promise.resolve({ stdout: '', stderr: '', exit: 0, took: 0, chunks: [], ...answers[line] }),
    output: async (line, input) => {
      if (line.startsWith('docker version')) return '28.2.2 28.5.2+dfsg4';
      await note(name, line, input);
      return '';
    },
    powerOn: () => note(name, 'on'),
    powerOff: () => note(name, 'off'),
    startEngine: () => note(name, 'start'),
    stopEngine: () => note(name, 'stop'),
  });
  const faults = { cut: note, limitSize: note };
  return { calls, transcript: await perform(parseScenario(lines.join('\n'), 'demo.scenario'), { host, faults }) };
}

test('a transcript names the versions, and the mesh and the images only if the scenario does', async () => {
  const plain = { scenario: 'demo', title: '', engine: '28.5.2', cli: '28.2.2', nodes: expect.any(Array), steps: [] };
  expect((await performed([])).transcript).toEqual(plain);
  const { transcript } = await performed(['# mesh: yes', '# images: real']);
  expect(transcript).toEqual({ ...plain, mesh: true, images: 'real' });
});

test('captured values are filled in, and the templates are kept for replays', async () => {
  const lines = ['! capture ID id', '$ rm ${ID}x $ID $IDS $HOME', '! until 0 ls $ID', '%file a/b', '$ID', '%end'];
  const { transcript, calls } = await performed(lines, { id: { stdout: ' 42\n' } });
  expect(transcript.steps).toMatchObject([
    { i: 0, kind: 'capture', var: 'ID', value: '42' },
    { i: 1, kind: 'cmd', cmd: 'rm 42x 42 $IDS $HOME', template: 'rm ${ID}x $ID $IDS $HOME' },
    { i: 2, kind: 'until', cmd: 'ls 42', template: 'ls $ID', met: true },
    { i: 3, kind: 'file', path: 'a/b', content: '42\n' },
  ]);
  expect(calls).toEqual(["swarm-manager mkdir -p -- 'a' && cat > 'a/b' 42\n"]);
});

test('output does not depend on the machine, and commands that hang are marked', async () => {
  const answers = { info: { stdout: `Kernel ${release()}`, stderr: 'bash: line 1: x' }, hang: { exit: -1 } };
  const { transcript } = await performed(['$ info', '$int 2 hang'], answers);
  expect(transcript.steps).toMatchObject([
    { stdout: 'Kernel 6.1.0-21-amd64', stderr: 'bash: x' },
    { cut_short: true, ctrl_c_after: 2 },
  ]);
});

test('actions reach their hosts and links', async () => {
  const pair = 'swarm-manager swarm-worker1';
  const { transcript, calls } = await performed(['! powerdown swarm-worker2', `! mend ${pair}`, `! mtu ${pair} 1400`]);
  const addresses = 'swarm-manager.address,swarm-worker1.address';
  expect(calls).toEqual(['swarm-worker2 off', `${addresses} false`, `${addresses} 1400`]);
  expect(transcript.steps).toMatchObject([
    { kind: 'machine', action: 'powerdown', target: 'swarm-worker2' },
    { kind: 'machine', action: 'mend', target: pair },
    { kind: 'machine', action: 'mtu', target: `${pair} 1400` },
  ]);
});

test('a step that cannot be performed is reported with its line', async () => {
  await expect(performed(['', '$ fail'])).rejects.toThrow('demo.scenario:2: swarm-manager is switched off');
});
