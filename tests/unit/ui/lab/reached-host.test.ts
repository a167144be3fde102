import { expect, test } from 'vitest';
import { reachedHost } from '../../../../src/ui/lab/terminal/reached-host.ts';
import { createLab, headerOf, topologyOf, advanceTo } from '../../../../src/lab/index.ts';

const second = 1_000_000;

test.each(['ssh swarm-worker1', 'ssh root@swarm-worker1', 'ssh -t 192.168.99.102'])('%s', async (line) => {
  const lab = createLab(headerOf(topologyOf({ nodes: 2, managers: 1, swarm: true }), 'reached'));
  const [host, terminal] = ['swarm-manager', 'one'];
  const reached = (): string => reachedHost(lab.view(), host);
  const type = async (data: string, seconds: number): Promise<void> => {
    lab.input({ type: 'terminal.input', terminal, data });
    await advanceTo(lab, lab.now + seconds * second);
  };
  expect(reached()).toBe(host);
  lab.input({ type: 'terminal.open', terminal, host, cols: 80, rows: 24 });
  await type('', 1);
  expect(reached()).toBe(host);
  await type(`${line}\r`, 2);
  expect(reached()).toBe('swarm-worker1');
  // The ssh client needs a while to notice that the host does not answer.
  lab.input({ type: 'power', host: 'swarm-worker1', on: false });
  await type('ls\r', 2);
  expect(reached()).toBe('swarm-worker1');
  await type('', 60);
  expect(reached()).toBe(host);
});
