import { beforeEach, describe, expect, it } from 'vitest';
import { advanceTo, createLab, headerOf, runCommand, type Lab } from '../../../../src/lab/index.ts';
import { second } from '../../../../src/emulator/sim/index.ts';

/* A private registry from the official image, and the output of `docker push` and `docker pull` for it. */

const hosts = ['node1', 'node2', 'node3'];
let lab: Lab;

beforeEach(() => {
  const topology = hosts.map((name, i) => ({ name, address: `192.168.99.10${String(i + 1)}` }));
  lab = createLab(headerOf({ hosts: topology, swarm: hosts }, 'registry'));
});

const on = async (host: string, line: string): Promise<string> => {
  const { stdout, stderr } = await runCommand(lab, host, line);
  return stdout + stderr;
};
const typed = (line: string): Promise<string> => on('node1', line);
const service = 'docker service create -q --name registry --publish published=5000,target=5000 registry:2';

describe('a registry that is a service', () => {
  it('accepts an image at 127.0.0.1 of one node and serves it to the others', async () => {
    await typed(service);
    expect(await typed('curl -s localhost:5000/v2/')).toBe('{}');
    await typed('docker tag alpine 127.0.0.1:5000/team/tool:v1');
    const pushed = await typed('docker push 127.0.0.1:5000/team/tool:v1');
    const [, digest = ''] = /\nv1: digest: (sha256:[0-9a-f]{64}) size: \d+\n$/.exec(pushed) ?? [];
    expect(pushed.replace(/[0-9a-f]{12}: /g, 'LAYER: ')).toBe(
      `The push refers to repository [127.0.0.1:5000/team/tool]\nLAYER: Preparing\nLAYER: Pushed\n${pushed.split('\n')[3] ?? ''}\n`,
    );
    expect(await on('node2', 'curl -s 127.0.0.1:5000/v2/_catalog')).toBe('{"repositories":["team/tool"]}\n');
    expect(await on('node2', 'curl -s 127.0.0.1:5000/v2/team/tool/tags/list')).toBe(
      '{"name":"team/tool","tags":["v1"]}\n',
    );
    expect(await on('node3', 'curl -sI 127.0.0.1:5000/v2/team/tool/manifests/v1')).toContain(
      `Docker-Content-Digest: ${digest}\r\n`,
    );
    expect(await on('node3', 'curl -s 127.0.0.1:5000/v2/team/tool/manifests/v1 | sha256sum')).toBe(
      `${digest.slice(7)}  -\n`,
    );
    await on('node3', 'docker rmi -f $(docker images -q alpine)');
    const pulled = await on('node3', 'docker pull 127.0.0.1:5000/team/tool:v1');
    expect(pulled).toContain(': Pull complete\n');
    expect(pulled.split('\n').slice(-4)).toEqual([
      `Digest: ${digest}`,
      'Status: Downloaded newer image for 127.0.0.1:5000/team/tool:v1',
      '127.0.0.1:5000/team/tool:v1',
      '',
    ]);
    await typed('docker service create -q --name tool --mode global 127.0.0.1:5000/team/tool:v1 sleep 1d');
    expect(await typed('docker service ls -f name=tool --format "{{.Replicas}} {{.Image}}"')).toBe(
      '3/3 127.0.0.1:5000/team/tool:v1\n',
    );
  });

  it('mounts a layer from its other repositories and stores none twice', async () => {
    await typed(service);
    await typed('docker tag alpine localhost:5000/a; docker tag alpine localhost:5000/b; docker push localhost:5000/a');
    expect(await typed('docker push localhost:5000/b')).toMatch(/: Mounted from a\n/);
    expect(await typed('docker push localhost:5000/b')).toMatch(/: Layer already exists\n/);
  });

  it('loses pushed images with its container, but keeps them in a volume', async () => {
    const push = 'docker tag alpine localhost:5000/a; docker push -q localhost:5000/a';
    const catalog = 'sleep 1; curl -s localhost:5000/v2/_catalog';
    await typed(`docker run -d --name reg -p 5000:5000 registry:2; sleep 1; ${push}; docker rm -fv reg`);
    expect(
      await typed(`docker run -d --name reg -p 5000:5000 -v kept:/var/lib/registry registry:2; ${catalog}`),
    ).toMatch(/\n{"repositories":\[\]}\n$/);
    expect(await typed(`${push}; docker rm -f reg`)).toBe('localhost:5000/a:latest\nreg\n');
    expect(
      await typed(`docker run -d --name reg -p 5000:5000 -v kept:/var/lib/registry registry:3; ${catalog}`),
    ).toMatch(/\n{"repositories":\["a"\]}\n$/);
  });

  it('is retried after growing pauses while the link to it is cut', async () => {
    await typed(service.replace('registry:2', '--constraint node.hostname==node2 registry:2'));
    await typed('docker tag nginx localhost:5000/web; docker push localhost:5000/web > /tmp/push 2>&1 &');
    await advanceTo(lab, lab.now + second);
    lab.input({ type: 'link', between: ['node1', 'node2'], cut: true });
    await advanceTo(lab, lab.now + 40 * second);
    expect(await typed('cat /tmp/push')).toMatch(/: Retrying in 5 seconds\n[0-9a-f]{12}: Retrying in 4 seconds\n/);
    lab.input({ type: 'link', between: ['node1', 'node2'], cut: false });
    await advanceTo(lab, lab.now + 120 * second);
    expect(await typed('tail -n 1 /tmp/push')).toMatch(/^latest: digest: sha256:/);
  });
});

describe('an impossible push', () => {
  it.each([
    ['localhost:5000/none', 'An image does not exist locally with the tag: localhost:5000/none'],
    ['localhost:5000/a:v2', 'Get "http://localhost:5000/v2/": dial tcp 127.0.0.1:5000: connect: connection refused'],
    [
      'registry.local:5000/a',
      'Get "https://registry.local:5000/v2/": dial tcp: lookup registry.local on 192.168.99.1:53: no such host',
    ],
    ['alpine', 'denied: requested access to the resource is denied'],
  ])('%s', async (name, words) => {
    await typed('docker tag alpine localhost:5000/a; docker tag alpine registry.local:5000/a');
    const { stderr, exit } = await runCommand(lab, 'node1', `docker push ${name}`);
    expect([stderr, exit]).toEqual([`${words}\n`, 1]);
  });

  it('to another machine works only if the daemon allows it without TLS', async () => {
    await typed('docker run -d -p 5000:5000 registry; docker tag alpine node1:5000/a');
    expect(await typed('docker push node1:5000/a')).toMatch(
      /\nGet "https:\/\/node1:5000\/v2\/": http: server gave HTTP response to HTTPS client\n$/,
    );
    await typed(`mkdir -p /etc/docker; echo '{"insecure-registries":["node1:5000"]}' > /etc/docker/daemon.json`);
    await typed('systemctl restart docker; docker start $(docker ps -aq); sleep 1');
    expect(await typed('docker info 2>/dev/null | grep -A1 Insecure')).toBe(' Insecure Registries:\n  node1:5000\n');
    expect(await typed('docker push node1:5000/a')).toMatch(/\nlatest: digest: sha256:/);
  });
});

it.each([
  ['warn', ['warning']],
  ['info', ['warning', 'info']],
  ['debug', ['warning', 'info', 'debug']],
  ['loud', []],
])('a registry with the log level %s logs %j', async (level, logged) => {
  await typed(`docker run -d --name reg -p 5000:5000 -e REGISTRY_LOG_LEVEL=${level} registry:2; sleep 2`);
  const log = await typed('curl -s localhost:5000/v2/; docker logs reg');
  expect([...new Set(log.match(/(?<= level=)\w+/g))]).toEqual(logged);
  expect(log.includes('invalid loglevel')).toBe(logged.length === 0);
});
