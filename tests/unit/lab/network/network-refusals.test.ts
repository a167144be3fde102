import { beforeAll, expect, it } from 'vitest';
import { createLab, headerOf, runCommand, topologyOf, type Lab } from '../../../../src/lab/index.ts';
import { withoutSettingWarnings } from '../../../../src/lab/rules/limits.ts';

/* The engine's errors for mistakes in `docker network create`, as in moby 28.2.2 (daemon/network.go, libnetwork). */

let lab: Lab;

async function answer(line: string, host = 'swarm-manager'): Promise<string> {
  const { stdout, stderr, exit } = await runCommand(lab, host, line);
  return `${stdout}${withoutSettingWarnings(stderr).replace('Error response from daemon: ', '')}${String(exit)}`;
}

beforeAll(() => {
  lab = createLab(headerOf(topologyOf({ nodes: 2, managers: 1, swarm: true }), 'networks'));
});

const config = 'invalid network config:\n';

it.each<readonly [string, string]>([
  ["''", 'invalid name: name is empty'],
  ['-d overlay host', 'network with name host already exists'],
  ['none', 'operation is not permitted on predefined none network'],
  ['--subnet 10.9.0.5/24 n', `${config}invalid subnet 10.9.0.5/24: it should be 10.9.0.0/24`],
  [
    '-d overlay --subnet 10.9.0.5/24 --ip-range 10.9.0.0/16 n',
    `${config}* invalid subnet 10.9.0.5/24: it should be 10.9.0.0/24\n* invalid ip-range 10.9.0.0/16: CIDR block is bigger than its parent subnet 10.9.0.5/24`,
  ],
  ['--subnet 10.9.0.0/24 --subnet 10.8.0.0/24 n', "bridge driver doesn't support multiple subnets"],
  ['--ingress n', 'Ingress network can only be global scope network'],
  ['-d overlay --scope local n', 'cannot downgrade network scope for overlay networks'],
  ['-d overlay --ipv4=false n', 'IPv4 cannot be disabled in a Swarm scoped network'],
  [
    '--config-only --internal n',
    'configuration network can only contain network specific fields. Network operator fields like [ ingress | internal | attachable | scope ] are not supported.',
  ],
  [
    '--config-from x --subnet 10.9.0.0/24 n',
    'user specified configurations are not supported if the network depends on a configuration network',
  ],
  [
    '-o com.docker.network.bridge.enable_icc=maybe n',
    'failed to parse com.docker.network.bridge.enable_icc value: maybe (strconv.ParseBool: parsing "maybe": invalid syntax)',
  ],
  ['-o com.docker.network.driver.mtu=-1 n', 'invalid MTU number: -1'],
  ['-d macvlan -o parent=eth9 n', 'invalid subinterface vlan name eth9, example formatting is eth0.10'],
  [
    '-d macvlan -o macvlan_mode=odd n',
    "requested macvlan mode 'odd' is not valid, 'bridge' mode is the macvlan driver default",
  ],
])('docker network create %s', async (line, expected) => {
  expect(await answer(`docker network create ${line}`)).toBe(`${expected}\n1`);
});

it('says on a worker that it is no manager', async () => {
  expect(await answer('docker network create -d overlay n', 'swarm-worker1')).toBe(
    'This node is not a swarm manager. Use "docker swarm init" or "docker swarm join" to connect this node to swarm and try again.\n1',
  );
});

it('refuses a predefined name on a worker, where no network of the swarm has it', async () => {
  expect(await answer('docker network create host', 'swarm-worker1')).toBe(
    'operation is not permitted on predefined host network\n1',
  );
});

it('takes an IPv6 subnet beside its own IPv4 one, and shows all subnets of an overlay', async () => {
  const subnets = "docker network inspect -f '{{range .IPAM.Config}}{{.Subnet}} {{.Gateway}};{{end}}'";
  expect(await answer(`docker network create --subnet 2001:db8::/64 six > x; ${subnets} six`)).toMatch(/^172\.\d+\./);
  const create = 'docker network create -d overlay --subnet 10.7.0.0/24 --subnet 10.8.0.0/24 two > x';
  expect(await answer(`${create}; ${subnets} two`)).toBe('10.7.0.0/24 10.7.0.1;10.8.0.0/24 10.8.0.1;\n0');
});
