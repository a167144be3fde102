import { beforeAll, describe, expect, it } from 'vitest';
import { createLab, headerOf, runCommand, type Lab } from '../../../../src/lab/index.ts';

/* Tests the engine's identifiers, its files about containers and images, and the checks of its configuration. */

let lab: Lab;

const typed = async (line: string): Promise<string> => (await runCommand(lab, 'node1', `{ ${line}; } 2>&1`)).stdout;

beforeAll(async () => {
  lab = createLab(headerOf({ hosts: [{ name: 'node1', address: '192.168.99.101' }] }, 'files'));
  await typed('docker run -d --name app -e COLOR=red alpine sleep 9999');
});

it('identifies the engine by a UUID', async () => {
  expect(await typed('docker info -f {{.ID}}')).toMatch(/^\w{8}-\w{4}-4\w{3}-[89ab]\w{3}-\w{12}\n$/);
});

it('gives a container on a bridge a random MAC address, or the requested one', async () => {
  const mac = await typed("docker inspect -f '{{.NetworkSettings.MacAddress}}' app");
  expect(mac).toMatch(/^(?!02:42:ac)\w[26ae](:\w\w){5}\n$/);
  expect(await typed('docker exec app cat /sys/class/net/eth0/address')).toBe(mac);
  expect(await typed('docker run --rm --mac-address 92:d0:c6:0a:29:33 alpine cat /sys/class/net/eth0/address')).toBe(
    '92:d0:c6:0a:29:33\n',
  );
});

it('names endpoints when a network is in use', async () => {
  await typed('docker network create used; docker network connect used app');
  const id = await typed("docker inspect -f '{{.NetworkSettings.Networks.used.EndpointID}}' app");
  expect(await typed('docker network rm used')).toContain(`(name:"app" id:"${id.slice(0, 12)}")`);
});

describe('the folder of a container', () => {
  const folder = (name: string): string => `/var/lib/docker/containers/$(docker inspect -f {{.Id}} ${name})`;

  it('has only the configuration before the first start', async () => {
    await typed('docker create --name new alpine');
    expect(await typed(`ls ${folder('new')}; docker inspect -f '[{{.HostsPath}}{{.LogPath}}]' new`)).toBe(
      'checkpoints\nconfig.v2.json\nhostconfig.json\n[]\n',
    );
  });

  it('has the current state', async () => {
    expect(await typed(`cd ${folder('app')}; jq -c '[.Name, .State.Running, .Config.Env[0]]' config.v2.json`)).toBe(
      '["/app",true,"COLOR=red"]\n',
    );
    expect(await typed(`jq .NetworkMode ${folder('app')}/hostconfig.json`)).toBe('"bridge"\n');
  });

  it('has the very files that the container sees in /etc', async () => {
    expect(await typed(`echo '1.2.3.4 x' >> ${folder('app')}/hosts; docker exec app tail -1 /etc/hosts`)).toBe(
      '1.2.3.4 x\n',
    );
  });
});

it('lists the tags of saved images in the archive', async () => {
  await typed('docker save alpine:latest > /tmp/images.tar; cd /tmp; tar xf images.tar');
  expect(await typed('cat /tmp/repositories')).toMatch(/^{"alpine":{"latest":"\w{64}"}}\n$/);
  expect(await typed('cat /tmp/index.json')).toContain('"io.containerd.image.name":"docker.io/library/alpine:latest"');
  expect(await typed('docker save $(docker images -q alpine | head -1) | tar t')).not.toContain('repositories');
});

it.each([
  ['{"hosts": ["tcp://0.0.0.0:2375"], "log-opts": {"max-size": "1m"}}', 'configuration OK'],
  ['{"debug": true,}', "invalid JSON: invalid character '}' looking for beginning of object key string"],
  ['{"labels": "x"}', 'cannot unmarshal string into Go struct field Config.labels of type []string'],
  ['{"a": 1, "b": {"c": 2}}', "the following directives don't match any configuration option: a, c"],
])('dockerd --validate checks %s', async (settings, message) => {
  const output = await typed(`echo '${settings}' > /tmp/d.json; dockerd --validate --config-file /tmp/d.json`);
  expect(output).toContain(message);
});

it.each([
  ['node1:x', 'unable to apply docker endpoint options: unable to parse docker host `node1:x`'],
  ['unix://', 'unable to apply docker endpoint options: unable to parse docker host `unix://`'],
  ['tcp://a:x', 'invalid docker endpoint options: parse "tcp://a:x": invalid port ":x" after host'],
  ['tcp://a b', 'invalid docker endpoint options: parse "tcp://a b": invalid character " " in host name'],
])('refuses a context with the host %s', async (host, message) => {
  expect(await typed(`docker context create bad --docker 'host=${host}'`)).toBe(
    `unable to create docker endpoint config: ${message}\n`,
  );
});
