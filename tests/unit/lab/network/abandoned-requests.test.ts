import { expect, test } from 'vitest';
import { createLab, headerOf, runCommand, type Lab } from '../../../../src/lab/index.ts';
import { starts } from '../../../../src/lessons/index.ts';

async function labAfter(line: string): Promise<Lab> {
  const lab = createLab(headerOf(starts.S3, 'abandoned'));
  await runCommand(lab, 'swarm-worker1', 'iptables -A INPUT -p tcp --dport 80 -j DROP');
  await runCommand(lab, 'swarm-manager', line);
  return lab;
}

test.each(['curl -m 2', 'curl --connect-timeout 2', 'wget -t 1 -T 2', 'timeout 2 curl'])(
  'the view lists a request that `%s` gives up on, once',
  async (client) => {
    const { requests, abandonedRequests } = (await labAfter(`${client} swarm-worker1`)).view();
    expect(abandonedRequests).toMatchObject([{ from: 'swarm-manager', to: 'swarm-worker1', port: 80 }]);
    expect(requests).toEqual([]);
  },
);

test('neither a refused request nor a lost ping is an abandoned request', async () => {
  const lab = await labAfter('curl -m 2 swarm-worker2; iptables -A OUTPUT -p icmp -j DROP; ping -c 1 swarm-worker2');
  expect(lab.view()).not.toHaveProperty('abandonedRequests');
});

test('the digest is the one that stored scripts have, from a view without abandoned requests', async () => {
  expect((await labAfter('curl -m 2 swarm-worker1')).digest()).toMatchInlineSnapshot(
    `"4ff3d3eb2a0cbfe8e3813755f7d1e0df"`,
  );
});
