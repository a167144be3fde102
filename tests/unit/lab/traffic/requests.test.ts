import { beforeEach, describe, expect, it } from 'vitest';
import { advanceTo, createLab, headerOf, runCommand, type Lab, type RequestView } from '../../../../src/lab/index.ts';
import { second } from '../../../../src/emulator/sim/index.ts';

/* The view lists each request of a program with its result and its path. */

const hosts = ['swarm-manager', 'swarm-worker1', 'swarm-worker2'];
const address = (n: number): string => `192.168.99.10${String(n)}`;
let lab: Lab;

beforeEach(() => {
  const topology = hosts.map((name, i) => ({ name, address: address(i + 1) }));
  lab = createLab(headerOf({ hosts: topology, swarm: hosts }, 'requests'));
});

const typed = async (line: string, host = 'swarm-manager'): Promise<string> => {
  const { stdout, stderr } = await runCommand(lab, host, line);
  return stdout + stderr;
};
const pass = (span: number): Promise<void> => advanceTo(lab, lab.now + span);
const last = (): RequestView | undefined => lab.view().requests.at(-1);

describe('a request in the view', () => {
  it('has the container that answered, with the node and the load balancer on the path', async () => {
    await typed(
      'docker service create -d --name web -p 80:80 --constraint node.hostname==swarm-worker2 alicek106/book:hostname',
    );
    await pass(6 * second);
    await typed(`curl -s ${address(2)}`);
    const [task] = Object.values(lab.view().swarm?.tasks ?? {});
    expect(last()).toMatchObject({
      from: 'swarm-manager',
      to: address(2),
      port: 80,
      outcome: 'answered',
      status: 200,
      answer: expect.stringContaining('Hello,  my name is '),
      taskId: task?.id,
    });
    const container = lab.view().containers[last()?.containerId ?? ''];
    expect(last()?.hops).toEqual([
      'swarm-manager',
      'swarm-worker1',
      expect.stringMatching(/^10\.0\.0\.\d+$/),
      'swarm-worker2',
      container?.networks['ingress'],
    ]);
    await typed('curl -s localhost', 'swarm-worker2');
    expect(last()).toMatchObject({ from: 'swarm-worker2', to: 'swarm-worker2', outcome: 'answered' });
  });

  it('has the reason why there was no answer', async () => {
    await typed('curl -s swarm-worker1:81');
    expect(last()).toMatchObject({ outcome: 'refused', hops: ['swarm-manager', 'swarm-worker1'], taskId: undefined });
    await typed('curl -s nosuch');
    expect(last()).toMatchObject({ id: 1, to: 'nosuch', outcome: 'no such host', hops: [] });
  });

  it('from a container has the requested name, the virtual address and the task', async () => {
    await typed('docker network create -d overlay --attachable net');
    await typed('docker service create -d --name web --network net alicek106/book:hostname');
    await pass(6 * second);
    await typed('docker run --rm --network net alpine wget -qO- http://web/');
    const [service] = Object.values(lab.view().swarm?.services ?? {});
    expect(service?.name).toBe('web');
    expect(last()).toMatchObject({ to: 'web', port: 80, outcome: 'answered' });
    expect(last()?.hops[1]).toBe('10.0.1.2');
    const { hops = [], containerId = '' } = last() ?? {};
    expect(hops.at(-1)).toBe(lab.view().containers[containerId]?.networks['net']);
  });
});
