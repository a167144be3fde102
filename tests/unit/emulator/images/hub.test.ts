// @module-tag slow
import { describe, expect, it } from 'vitest';
import { familiar, parseReference } from '../../../../src/emulator/engine/images/reference.ts';
import { createHost, type ImageDefinition } from '../../../../src/emulator/host/index.ts';
import { catalogue } from '../../../../src/emulator/images/hub/facts.ts';
import { hub } from '../../../../src/emulator/images/hub/index.ts';
import { Fabric } from '../../../../src/emulator/net/index.ts';
import { Chance, Clock } from '../../../../src/emulator/sim/index.ts';

const find = (name: string): ImageDefinition | undefined => {
  const ref = parseReference(name);
  return ref && hub.find(ref.name, ref.tag ?? 'latest');
};

const names = hub.search('').map(({ name }) => name);

describe('the hub', () => {
  it.each([
    ['nginx:1', 'latest'],
    ['nginx:alpine3.20', '1-alpine3.20'],
    ['nginx:stable-alpine', '1.30-alpine'],
    ['redis:3.2', '3.2.12'],
    ['postgres:9.6-alpine', '9.6.24-alpine'],
    ['postgres:15.3', '15.3'],
    ['debian:jessie', '8'],
    ['ubuntu:xenial', '16.04'],
    ['traefik:v1.7', '1.7'],
    ['prom/prometheus:v1.4.1', 'v1.4.1'],
    ['dockersamples/examplevotingapp_vote:before', 'before'],
  ])('knows %s also as %s', (name, other) => {
    expect(find(name)?.tags).toContain(other);
  });

  it.each(['nginx:1.99', 'nginx:1.27.9', 'redis:99', 'ubuntu:16', 'prom/prometheus:1.4.1', 'elasticsearch', 'nosuch'])(
    'has no %s',
    (name) => {
      expect(find(name)).toBeUndefined();
    },
  );

  it('makes no folder of a socket that a variable names, so that one can be mounted there', () => {
    const clock = new Clock(0);
    const options = { name: 'h', address: '10.9.0.1', clock, chance: new Chance('h'), fabric: new Fabric(clock) };
    const host = createHost(options);
    const root = host.makeTree(find('tecnativa/docker-socket-proxy')?.files() ?? {});
    const { files } = host.createSpace({ id: 'c', hostname: 'c', root });
    expect([files.exists('/var/run'), files.exists('/var/run/docker.sock')]).toEqual([true, false]);
  });

  it.each(names)('%s: every tag names itself, and its program is where its configuration says', (name) => {
    const tags = hub.tags(name) ?? [];
    // For a few images, only the form of the tags is known.
    if (tags.length === 0) expect(catalogue.get(name)?.tags.form).toBeDefined();
    for (const tag of tags) {
      const ref = parseReference(`${name}:${tag}`);
      expect(ref && familiar(ref)).toBe(`${name}:${tag}`);
      expect(hub.find(name, tag)?.tags).toContain(tag);
    }
    const image = hub.find(name, tags.at(-1) ?? '');
    if (!image?.config.Cmd && !image?.config.Entrypoint) return;
    if (name === 'hello-world') return;
    const { Entrypoint, Cmd, WorkingDir = '/', User } = image.config;
    const clock = new Clock(0);
    const options = { name: 'h', address: '10.9.0.1', clock, chance: new Chance('h'), fabric: new Fabric(clock) };
    const host = createHost(options);
    const space = host.createSpace({ id: 'c', hostname: 'c', root: host.makeTree(image.files()) });
    if (User && !/^\d/.test(User)) expect(space.users.map((user) => user.name)).toContain(User.split(':')[0]);
    space.files.mkdir(WorkingDir, { parents: true });
    const [main = ''] = Entrypoint ?? Cmd ?? [];
    const shell = space.start({
      argv: [main],
      program: function* () {
        return 0;
      },
      cwd: WorkingDir,
    });
    expect(shell.which(main)).toBeDefined();
  });
});
