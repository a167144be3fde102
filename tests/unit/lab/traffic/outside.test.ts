import { beforeEach, describe, expect, it } from 'vitest';
import { createLab, headerOf, runCommand, type Lab } from '../../../../src/lab/index.ts';

const hosts = [
  { name: 'one', address: '192.168.99.101' },
  { name: 'two', address: '192.168.99.102' },
];
let lab: Lab;

async function type(line: string): Promise<string> {
  const { stdout, stderr } = await runCommand(lab, 'one', line);
  return stdout + stderr;
}

beforeEach(() => {
  lab = createLab(headerOf({ hosts, swarm: ['one', 'two'] }, 'outside'));
});

describe('the Internet', () => {
  it('answers the pings of a host, of a container and of a task', async () => {
    expect(await type('ping -c 2 docker.com')).toContain('2 received, 0% packet loss');
    expect(await type('docker run --rm alpine ping -c 1 8.8.8.8')).toContain('1 packets received, 0% packet loss');
    // The first service in Docker's own tutorial.
    await type('docker service create --detach --replicas 1 --name helloworld alpine ping docker.com; sleep 5');
    expect(await type('docker service ls --format "{{.Name}} {{.Replicas}}"')).toBe('helloworld 1/1\n');
  });

  it('has the pages that tutorials fetch, over https too', async () => {
    expect(await type('curl -s http://example.com | grep -c "Example Domain"')).toBe('2\n');
    expect(await type('curl -s https://www.example.com | grep -c "Example Domain"')).toBe('2\n');
    expect(await type('curl -sI google.com | head -1')).toBe('HTTP/1.1 301 Moved Permanently\r\n');
    const stack = 'https://raw.githubusercontent.com/dockersamples/example-voting-app/main/docker-stack.yml';
    expect(await type(`curl -sO ${stack} && grep -c image: docker-stack.yml`)).toBe('5\n');
  });

  it('has no other names, and no other pages', async () => {
    expect(await type('docker run --rm alpine ping -c 1 nosuch.example')).toBe("ping: bad address 'nosuch.example'\n");
    expect(await type('curl -s http://naver.com')).toMatch(/^This page is not emulated by Swarmbox/);
  });

  it('is unreachable when the host’s links are cut', async () => {
    lab.cluster.fabric.link('one', 'two').cut = true;
    expect(await type('ping -c 1 -W 1 8.8.8.8')).toContain('100% packet loss');
  });

  it('has the installation files of Docker and Portainer', async () => {
    expect(await type('curl -fsSL https://download.docker.com/linux/debian/gpg | gpg --dearmor | head -1')).toMatch(
      /PGP/,
    );
    await type('curl -L https://downloads.portainer.io/ce2-19/portainer-agent-stack.yml -o portainer.yml');
    await type('docker stack deploy -c portainer.yml portainer; sleep 40');
    expect(await type('docker stack services portainer --format "{{.Name}} {{.Replicas}} {{.Image}}"')).toBe(
      'portainer_agent 2/2 portainer/agent:2.19\nportainer_portainer 1/1 portainer/portainer-ce:2.19\n',
    );
    expect(await type('curl -sk https://localhost:9443/api/status')).toBe('{"Version":"2.19.5"}');
  });
});
