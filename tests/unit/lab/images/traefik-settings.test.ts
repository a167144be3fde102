import { beforeAll, describe, expect, it } from 'vitest';
import { createLab, headerOf, runCommand, type Lab } from '../../../../src/lab/index.ts';
import { emptyFile, leftOut } from '../../../../src/twin/index.ts';

/* No option or label of Traefik is ignored in silence. Messages are those of the real program. */

let lab: Lab;

const typed = async (line: string): Promise<string> => {
  const { stdout, stderr } = await runCommand(lab, 'one', line);
  return stdout + stderr;
};
const write = (path: string, content: string): void => lab.input({ type: 'file.write', host: 'one', path, content });
const socket = '/var/run/docker.sock';

beforeAll(async () => {
  lab = createLab(headerOf({ hosts: [{ name: 'one', address: '192.168.99.101' }], swarm: ['one'] }, 'traefik'));
  await typed('docker pull -q traefik:v3.5; docker pull -q traefik:v2.11');
});

describe('the static configuration', () => {
  /** The state of a Traefik after two seconds, its log, and the output of a command in its container. */
  const started = (options: string, command = 'true'): Promise<string> =>
    typed(`docker run -d --name tr ${options} > /dev/null; sleep 2; docker inspect -f '{{.State.Status}}' tr
      docker logs tr 2>&1; docker exec tr ${command} 2> /dev/null; docker rm -f tr > /dev/null`);

  it.each([
    [
      'traefik:v3.5 --providers.docker.swarmMode=true',
      'Docker provider `swarmMode` option has been removed in v3, please use the Swarm Provider instead.',
    ],
    ['traefik:v2.11 --providers.swarm', ' command traefik error: flag needs an argument: -providers.swarm\n'],
    [
      '-e TRAEFIK_API_INSECUR=true traefik:v3.5',
      'failed to decode configuration from environment variables: field not found, node: insecur',
    ],
    ['traefik:v3.5 --entrypoints.web.address=80', 'listen tcp: address 80: missing port in address'],
  ])('%s does not start', async (options, message) => {
    const output = await started(options);
    expect(output).toMatch(/^exited\n/);
    expect(output).toContain(message);
  });

  it('comes from a file instead of the flags, if there is one', async () => {
    write('/root/traefik.toml', '[ping]\n[metrics.prometheus]\n');
    const options = '-v /root/traefik.toml:/etc/traefik/traefik.toml traefik:v3.5 --log.level=INFO';
    expect(await started(options, 'traefik healthcheck')).toBe(
      'running\ntraefik: metrics is not emulated by Swarmbox and has no effect\nOK: http://:8080/ping\n',
    );
  });

  it('may consist of the placeholders in a copy of a swarm', async () => {
    write('/root/traefik.yml', emptyFile('traefik.yml'));
    const output = await started(`-v /root/traefik.yml:/traefik.yml -e TRAEFIK_API_INSECURE=${leftOut} traefik:v3.5`);
    expect(output).toMatch(/^running\n.*TRAEFIK_API_INSECURE was left out.*\n.*traefik.yml is empty/);
  });
});

describe('labels', () => {
  const route = (name: string, middleware: string): string[] => [
    `http.routers.${name}.rule=Host(\`${name}\`)`,
    `http.routers.${name}.middlewares=${name}`,
    `http.middlewares.${name}.${middleware}`,
  ];
  const services: Readonly<Record<string, readonly string[]>> = {
    first: ['http.routers.web.rule=Host(`first`)', 'http.middlewares.twice.addprefix.prefix=/a'],
    second: ['http.routers.web.rule=Host(`second`)', 'http.middlewares.twice.addprefix.prefix=/b'],
    typo: ['http.routers.typo.entrypoint=web'],
    both: ['docker.network=public', 'swarm.network=public'],
    app: [
      ...route('short', 'addprefix.prefix=/short'),
      'http.routers.short.priority=1000',
      'http.routers.long.rule=Host(`short`) && PathPrefix(`/`)',
      ...route('closed', 'ipallowlist.sourcerange=203.0.113.0/24'),
      ...route('open', 'ipallowlist.sourcerange=203.0.113.7,10.0.0.0/8'),
      ...route('digest', 'digestauth.users=joe:realm:0'),
      ...route('zipped', 'compress=true'),
      ...route('limited', 'ratelimit.average=1'),
      ...route('framed', 'headers.framedeny=true'),
      ...route('chained', 'chain.middlewares=framed,closed'),
      ...route('asked', 'forwardauth.address=http://127.0.0.1/'),
      ...route('old', 'redirectregex.regex=^http://old/(.*)'),
      'http.middlewares.old.redirectregex.replacement=http://new/${1}',
      'http.services.app.loadbalancer.sticky.cookie.name=server',
    ],
  };
  let log = '';
  const ask = (host: string, path = '/'): Promise<string> => typed(`curl -si -H 'Host: ${host}' localhost${path}`);

  beforeAll(async () => {
    await typed('docker network create -d overlay public');
    for (const [name, own] of Object.entries(services)) {
      const labels = [...own, `http.services.${name}.loadbalancer.server.port=80`].map(
        (each) => `-l 'traefik.${each}'`,
      );
      await typed(`docker service create -d --name ${name} --network public ${labels.join(' ')} traefik/whoami`);
    }
    await typed(
      `sleep 3; docker service create -q --name proxy -p 80:80 --network public -l traefik.enable=false --mount type=bind,src=${socket},dst=${socket} traefik:v3.5 --providers.swarm`,
    );
    log = await typed('docker service logs --raw proxy 2>&1');
  });

  it('drop what is defined several times with different settings', async () => {
    expect(log).toMatch(
      /ERR Router defined multiple times with different configurations configuration=\["first-\w+","second-\w+"\] providerName=swarm routerName=web\n/,
    );
    expect(log).toMatch(/ERR Middleware defined multiple times .* middlewareName=twice providerName=swarm\n/);
    for (const host of ['first', 'second']) expect(await ask(host)).toMatch(/^HTTP\/1.1 404/);
  });

  it('make Traefik skip a service if they cannot be decoded', async () => {
    expect(log).toMatch(/ERR error="field not found, node: entrypoint" container=typo-\w+ providerName=swarm\n/);
    expect(log).toContain('ERR Skip container  error="both Docker and Swarm labels are defined" providerName=swarm\n');
    for (const host of ['typo', 'both']) expect(await ask(host)).toMatch(/^HTTP\/1.1 404/);
  });

  it('that are not emulated are reported, and refuse requests if they control access', async () => {
    expect(log).toContain(
      'traefik: the label traefik.http.middlewares.zipped.compress of app is not emulated by Swarmbox and has no effect\n',
    );
    expect(await ask('zipped')).toMatch(/^HTTP\/1.1 200/);
    expect(await ask('digest')).toMatch(/^HTTP\/1.1 501[^]*digestauth is not emulated by Swarmbox/);
  });

  it.each([
    ['priority', 'short', /\nGET \/short\/x HTTP/],
    ['an allow list', 'closed', /^HTTP\/1.1 403[^]*Forbidden$/],
    ['an allow list with the client', 'open', /^HTTP\/1.1 200/],
    ['a chain', 'chained', /^HTTP\/1.1 403[^]*X-Frame-Options: DENY/],
    ['the refusal of an authentication server', 'asked', /^HTTP\/1.1 404/],
    ['a redirect', 'old', /^HTTP\/1.1 302[^]*Location: http:\/\/new\/x\r/],
    ['a sticky cookie', 'framed', /Set-Cookie: server=[\da-f]{16}; Path=\/\r/],
  ])('apply %s', async (_, host, answer) => {
    expect(await ask(host, '/x')).toMatch(answer);
  });

  it('limit the rate of requests', async () => {
    expect(await ask('limited')).toMatch(/^HTTP\/1.1 200/);
    expect(await ask('limited')).toMatch(/^HTTP\/1.1 429/);
    await typed('sleep 1');
    expect(await ask('limited')).toMatch(/^HTTP\/1.1 200/);
  });
});
