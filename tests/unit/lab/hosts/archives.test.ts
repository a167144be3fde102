import { beforeEach, describe, expect, it } from 'vitest';
import { createLab, headerOf, runCommand, type Lab } from '../../../../src/lab/index.ts';

/* Tests images in archives, and logins at registries. Messages and statuses are those of docker/cli and moby 28.2.2.
 */

let lab: Lab;

beforeEach(() => {
  const hosts = ['node1', 'node2'].map((name, i) => ({ name, address: `192.168.99.10${String(i + 1)}` }));
  lab = createLab(headerOf({ hosts }, 'archives'));
});

const typed = async (line: string, host = 'node1'): Promise<string> => {
  const { stdout, stderr } = await runCommand(lab, host, line);
  return stdout + stderr;
};

describe('docker save and docker load', () => {
  it('transfer images with their names to another host', async () => {
    await typed('docker rmi -f $(docker images -q alpine | head -n 1)', 'node2');
    expect(await typed('docker save alpine:3.22 nginx:alpine | ssh node2 docker load')).toBe(
      'Loaded image: alpine:3.22\nLoaded image: nginx:alpine\n',
    );
    expect(await typed('docker run --rm alpine:3.22 cat /etc/alpine-release', 'node2')).toMatch(/^3\.22/);
  });

  it('write to a file that only its owner reads, never to a terminal', async () => {
    expect(await typed('docker save -o a.tar alpine; ls -l a.tar; docker load -i a.tar')).toMatch(
      /^-rw------- .* a\.tar\nLoaded image: alpine:/,
    );
    const { stdout } = await runCommand(lab, 'node1', 'docker save alpine', { terminal: { cols: 80, rows: 24 } });
    expect(stdout).toBe('cowardly refusing to save to a terminal. Use the -o flag or redirect\r\n');
  });

  it.each([
    ['docker save none:1 > /dev/null', 'Error response from daemon: reference does not exist\n'],
    ['docker load -i none.tar', 'open none.tar: no such file or directory\n'],
    ['echo x | docker load', 'unexpected EOF\n'],
  ])('%s', async (line, words) => {
    expect(await typed(line)).toBe(words);
  });
});

describe('docker import', () => {
  it('creates an image from the output of docker export', async () => {
    await typed('docker run --name one alpine touch /here; docker export one > one.tar');
    expect(await typed('docker load -i one.tar')).toMatch(
      /^open \/var\/lib\/docker\/tmp\/docker-import-\d+\/bin\/json: no such file or directory\n$/,
    );
    expect(await typed('docker import -c "CMD ls /here" -c "ENV A=1" one.tar mine:v1')).toMatch(
      /^sha256:[0-9a-f]{64}\n$/,
    );
    expect(await typed('docker run --rm mine:v1; docker run --rm mine:v1 printenv A')).toBe('/here\n1\n');
  });
});

describe('docker login', () => {
  const server = 'localhost:5000';

  it('succeeds at a registry without authentication, and is saved until the logout', async () => {
    await typed('docker run -d -p 5000:5000 registry; sleep 1');
    expect(await typed(`echo secret | docker login -u joe --password-stdin ${server}`)).toBe(
      `Login Succeeded\n\nWARNING! Your credentials are stored unencrypted in '/root/.docker/config.json'.\nConfigure a credential helper to remove this warning. See\nhttps://docs.docker.com/go/credential-store/\n\n`,
    );
    expect(await typed('cat ~/.docker/config.json')).toContain(`"${server}": {\n\t\t\t"auth": "${btoa('joe:secret')}"`);
    expect(await typed(`docker login ${server}`)).toContain('existing credentials... [Username: joe]\n');
    expect(await typed(`docker logout ${server}`)).toBe(`Removing login credentials for ${server}\n`);
    expect(await typed(`docker login ${server}`)).toBe(
      'Error: Cannot perform an interactive login from a non TTY device\n',
    );
  });

  it.each([
    ['--password-stdin', 'the --password-stdin option requires --username to be set\n'],
    ['-u a -p b --password-stdin', 'conflicting options: cannot specify both --password and --password-stdin\n'],
    ['-u a --password-stdin', 'accounts at Docker Hub are not emulated by Swarmbox; pulling needs none\n'],
  ])('docker login %s', async (flags, words) => {
    expect(await typed(`echo x | docker login ${flags}`)).toBe(words);
  });
});
