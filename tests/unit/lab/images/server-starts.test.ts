import { beforeAll, describe, expect, it } from 'vitest';
import { createLab, headerOf, runCommand, topologyOf, type Lab } from '../../../../src/lab/index.ts';

/* Two servers on one port: a second one by `docker exec`, or two containers on the host's network. And what servers print instead of starting. */

let lab: Lab;
const run = async (line: string) => {
  const { stdout, stderr, exit } = await runCommand(lab, 'swarm-manager', line);
  return { text: stdout + stderr, exit };
};

beforeAll(() => {
  lab = createLab(headerOf(topologyOf({ nodes: 1, managers: 1, swarm: true }), 'ports'));
});

describe('a server whose port is taken', () => {
  it.each([
    ['nginx', '', 'nginx', 'nginx: [emerg] bind() to 0.0.0.0:80 failed (98: Address already in use)\n'],
    ['httpd', '', 'httpd-foreground', '(98)Address already in use: AH00072: make_sock: could not bind to address'],
    ['redis', '', 'redis-server', '# Warning: Could not create server TCP listening socket *:6379: bind:'],
    [
      'mysql',
      '-e MYSQL_ROOT_PASSWORD=x',
      'docker-entrypoint.sh mysqld',
      'Bind on TCP/IP port: Address already in use\n',
    ],
    ['traefik', '', 'traefik', 'listen tcp :80: bind: address already in use"\n'],
    [
      'registry',
      '',
      'registry serve /etc/docker/registry/config.yml',
      'listen tcp :5000: bind: address already in use\n',
    ],
  ])('%s says so and ends', async (image, options, command, words) => {
    await run(`docker run -d --name ${image} ${options} ${image}; sleep 8`);
    const second = await run(`docker exec ${image} ${command}`);
    expect(second.text).toContain(words);
    expect(second.text).not.toContain('internal error');
    expect(second.exit).toBe(1);
    expect((await run(`docker inspect -f '{{.State.Running}}' ${image}`)).text).toBe('true\n');
  });

  it.each([
    ['nginx', 'nginx: [emerg] still could not bind()'],
    ['-e POSTGRES_PASSWORD=x postgres', 'FATAL:  could not create any TCP/IP sockets'],
    ['grafana/grafana', 'listen tcp :3000: bind: address already in use'],
  ])("fails beside another one on the host's network: %s", async (image, words) => {
    await run(`docker run -d --name one --network host ${image}; sleep 8`);
    const second = await run(`docker run --name two --network host ${image}`);
    expect(second.text).toContain(words);
    expect(second.exit).toBe(1);
    await run('docker rm -f one two');
  });
});

describe('a server asked for its version', () => {
  it.each([
    ['redis:7.2', 'redis-server --version', /^Redis server v=7\.2\.\d+ /],
    ['postgres:16', 'postgres --version', /^postgres \(PostgreSQL\) 16\.\d+\n$/],
    ['postgres:16', 'psql --version', /^psql \(PostgreSQL\) 16\.\d+/],
    ['mysql:8.4', 'mysqld --version', /Ver 8\.4\.\d+ for Linux/],
    ['memcached:1.6', 'memcached --version', /^memcached 1\.6\.\d+\n$/],
  ])('%s: %s', async (image, command, version) => {
    const { text, exit } = await run(`docker pull -q ${image} > /dev/null; docker run --rm ${image} ${command}`);
    expect(text).toMatch(version);
    expect(exit).toBe(0);
  });

  it('redis refuses to be a replica, which is not emulated', async () => {
    expect(await run('docker run --rm redis redis-server --replicaof r1 6379')).toEqual({
      text: 'redis-server: replicas are not emulated by Swarmbox; start it without --replicaof\n',
      exit: 1,
    });
  });
});
