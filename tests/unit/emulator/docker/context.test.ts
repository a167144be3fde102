import { beforeAll, describe, expect, it } from 'vitest';
import { createLab, headerOf, runCommand, topologyOf, type Lab } from '../../../../src/lab/index.ts';

/* Contexts as docker 28.2.2 keeps them, and engines that are reached through SSH. The texts are recorded from the real client. */

let lab: Lab;
beforeAll(() => {
  lab = createLab(headerOf(topologyOf({ nodes: 2, managers: 1, swarm: true }), 'contexts'));
});

const says = async (line: string): Promise<string> => {
  const { stdout, stderr, exit } = await runCommand(lab, 'swarm-manager', line);
  return `${stdout}${stderr}${exit}`;
};

describe('docker context', () => {
  it('keeps endpoints by name', async () => {
    expect(await says('docker context create prod --docker host=ssh://root@swarm-worker1')).toBe(
      'prod\nSuccessfully created context "prod"\n0',
    );
    expect(await says('docker context create prod --docker host=tcp://x')).toBe('context "prod" already exists\n1');
    expect(await says('docker context create copy --from prod --description "a copy"')).toContain('0');
    expect(await says('docker context ls')).toBe(
      `NAME        DESCRIPTION                               DOCKER ENDPOINT               ERROR
copy        a copy                                    ssh://root@swarm-worker1      
default *   Current DOCKER_HOST based configuration   unix:///var/run/docker.sock   
prod                                                  ssh://root@swarm-worker1      
0`,
    );
    expect(await says('docker context inspect -f "{{.Endpoints.docker.Host}}" copy')).toBe(
      'ssh://root@swarm-worker1\n0',
    );
    expect(await says('docker context rm copy nope')).toBe('copy\ncontext "nope" does not exist\n1');
  });

  it.each([
    ['create x', 'context name "x" is invalid, names are validated against regexp "^[a-zA-Z0-9][a-zA-Z0-9_.+-]+$"\n1'],
    ['create default', '"default" is a reserved context name\n1'],
    ['create ww --docker foo=bar', 'unable to create docker endpoint config: unrecognized config key: foo\n1'],
    ['create ww --from prod --docker host=tcp://h', 'cannot use --docker flag when --from is set\n1'],
    ['rm default', 'context "default" cannot be removed\n1'],
    ['import ww none.dockercontext', 'open none.dockercontext: no such file or directory\n1'],
  ])('refuses %s', async (line, answer) => {
    expect(await says(`docker context ${line}`)).toBe(answer);
  });

  it('moves one to a file and back', async () => {
    expect(await says('docker context export prod')).toBe('Written file "prod.dockercontext"\n0');
    expect(await says('docker context import other prod.dockercontext')).toBe(
      'other\nSuccessfully imported context "other"\n0',
    );
    expect(await says('docker context inspect -f "{{.Name}} {{.Endpoints.docker.Host}}" other')).toBe(
      'other ssh://root@swarm-worker1\n0',
    );
  });
});

describe('an engine behind SSH', () => {
  it('does what the command asks, on its own host', async () => {
    expect(await says('docker --context prod run -d --name there nginx')).toMatch(/^[\da-f]{64}\n0$/);
    expect(await says('ssh swarm-worker1 docker ps --format "{{.Names}}"')).toBe('there\n0');
    expect(await says('docker -H ssh://swarm-worker1 exec there hostname -i')).toBe('172.17.0.2\n0');
    expect(await says('docker context use prod; docker logs -f --until 1s there | wc -l')).toContain(
      '\nCurrent context',
    );
    expect(await says('docker ps --format "{{.Names}}"')).toBe('there\n0');
    expect(await says('DOCKER_HOST=unix:///var/run/docker.sock docker ps -q')).toBe('0');
    expect(await says('docker context rm prod')).toBe('context "prod" is in use, set -f flag to force remove\n1');
    expect(await says('docker context rm -f prod; docker context show')).toBe('prod\ndefault\n0');
  });

  it('listens at the socket that the path of the URL names', async () => {
    const names = 'ps --format "{{.Names}}"';
    expect(await says(`docker -H ssh://root@swarm-worker1:22/var/run/docker.sock ${names}`)).toBe('there\n0');
    expect(await says(`docker -H ssh://swarm-worker1/run/docker.sock ${names}`)).toBe('there\n0');
    expect(await says('docker -H ssh://swarm-worker1/tmp/x.sock ps')).toMatch(
      /-- swarm-worker1 docker --host unix:\/\/\/tmp\/x.sock system dial-stdio\] .* dial unix \/tmp\/x.sock: connect: no such/,
    );
  });

  it.each([
    ['root:pw@swarm-worker1', 'plain-text password is not supported'],
    ['', 'hostname is empty'],
    ['swarm-worker1?x=1', 'query parameters are not allowed: "x=1"'],
    ['swarm-worker1#f', 'fragments are not allowed: "f"'],
  ])('cannot be ssh://%s', async (rest, why) => {
    const message = `ssh host connection is not valid: invalid SSH URL: ${why}\n1`;
    expect(await says(`docker -H 'ssh://${rest}' ps`)).toBe(`Failed to initialize: ${message}`);
    expect(await says(`docker context create bad --docker 'host=ssh://${rest}'`)).toBe(
      `unable to create docker endpoint config: invalid docker endpoint options: ${message}`,
    );
  });

  it('is asked for as the client calls ssh', async () => {
    expect(await says('docker -H ssh://root@nowhere:2222 ps')).toBe(
      `error during connect: Get "http://docker.example.com/v1.50/containers/json": command [ssh -o ConnectTimeout=30 -T -l root -p 2222 -- nowhere docker system dial-stdio] has exited with exit status 255, make sure the URL is valid, and Docker 18.09 or later is installed on the remote host: stderr=ssh: Could not resolve hostname nowhere: Name or service not known

1`,
    );
    expect(await says('docker -H unix://a --context prod ps')).toBe(
      'conflicting options: cannot specify both --host and --context\n1',
    );
    expect(await says('docker --context gone ps')).toMatch(
      /^Failed to initialize: unable to resolve docker endpoint: context "gone": context not found: open \/root\/\.docker\/contexts\/meta\/[\da-f]{64}\/meta\.json: no such file or directory\n1$/,
    );
  });
});
