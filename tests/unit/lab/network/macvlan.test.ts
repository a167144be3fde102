import { beforeEach, expect, it } from 'vitest';
import { createLab, headerOf, runCommand, type Lab } from '../../../../src/lab/index.ts';

/*
 * Networks with the configuration of another network, according to Docker's guide to macvlan in a swarm (libnetwork).
 */

let lab: Lab;
const typed = async (line: string): Promise<string> => {
  const { stdout, stderr } = await runCommand(lab, 'node1', line);
  return stdout + stderr;
};

beforeEach(async () => {
  const hosts = [{ name: 'node1', address: '192.168.99.101' }];
  lab = createLab(headerOf({ hosts, swarm: ['node1'] }, 'macvlan'));
  await typed(
    'docker network create --config-only --subnet 192.168.100.0/24 --gateway 192.168.100.1 -o parent=eth0 conf',
  );
});

it('a swarm network has the subnet of its configuration network', async () => {
  await typed('docker network create -d macvlan --scope swarm --config-from conf --attachable mv');
  expect(
    await typed('docker network inspect mv -f "{{.Driver}} {{(index .IPAM.Config 0).Subnet}} {{.ConfigFrom.Network}}"'),
  ).toBe('macvlan 192.168.100.0/24 conf\n');
  expect(await typed('docker run --rm --network mv alpine hostname -i')).toMatch(/^192\.168\.100\.\d+\n$/);
});

it('a local network must name an existing one', async () => {
  expect(await typed('docker network create -d macvlan --config-from nope mv')).toBe(
    'Error response from daemon: configuration network "nope" does not exist\n',
  );
});
