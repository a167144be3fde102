// @module-tag slow
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { attempt, type Attempt } from '../../../scripts/stacks/attempt.ts';
import { folderBeside } from '../../../src/features/rehearsal/cli/disk-files.ts';
import { givenBy, isOwn, variablesOf } from '../../../src/features/rehearsal/model/supply/index.ts';

const folder = mkdtempSync(join(tmpdir(), 'swarmbox-stacks-'));
afterAll(() => rmSync(folder, { recursive: true }));

async function tried(text: string): Promise<Attempt> {
  const file = join(folder, 'stack.yml');
  writeFileSync(file, text);
  return await attempt(file);
}

describe('node scripts/stacks/main.ts', () => {
  it('supplies what a file takes from outside', async () => {
    const { up, why, own } = await tried(`services:
  web:
    image: nginx:\${TAG}
    env_file: missing.env
    ports: ["\${WEB_PORT}:80"]
    volumes: ["./nginx.conf:/etc/nginx/nginx.conf:ro", "/srv/www:/srv/www"]
    networks: [outside]
    secrets: [key]
    configs: [{ source: page, target: /page.txt }]
    deploy: { placement: { constraints: ["node.labels.zone == a"] } }
  api:
    image: my-project-api
    networks: [outside]
networks: { outside: { external: true } }
secrets: { key: { external: true } }
configs: { page: { file: ./page.txt } }
`);
    expect(why).toEqual([]);
    expect(up).toBe(true);
    expect(own).toEqual(['my-project-api']);
  });

  it.each([
    ['a tag', 'image: nginx:1.99', 'No such image: nginx:1.99'],
    ['a name', 'image: ngnix', 'No such image: ngnix:latest'],
    [
      'the port of a health check',
      'image: somebody/app\n    ports: ["80:3000"]\n    healthcheck: { test: curl -f localhost:3001, interval: 2s, retries: 2 }',
      'unhealthy container',
    ],
    ['a secret', 'image: nginx\n    secrets: [nosuch]', 'undefined secret'],
  ])('a file with %s that is wrong does not come up, and the reason is named', async (_, lines, reason) => {
    const { up, why } = await tried(`services:\n  one:\n    ${lines}\n`);
    expect(up).toBe(false);
    expect(why.join('\n')).toContain(reason);
  });

  it('gives nodes and engines the labels that services name together, and stands in for plugins', async () => {
    const { up, why, plugins } = await tried(`services:
  one:
    image: nginx
    volumes: ["data:/data"]
    logging: { driver: loki, options: { loki-url: "http://loki" } }
    deploy: { placement: { constraints: ["node.labels.zone == b", "node.labels.disk == hdd", "engine.labels.gpu == yes"] } }
  two:
    image: nginx
    deploy: { placement: { constraints: ["node.Labels.zone==a", "node.labels.disk == ssd"] } }
  three:
    image: nginx
    deploy: { replicas: 4, placement: { max_replicas_per_node: 1 } }
volumes: { data: { driver: glusterfs, driver_opts: { name: gv0 } } }
`);
    expect(why).toEqual([]);
    expect(up).toBe(true);
    expect(plugins).toEqual(['plugin loki', 'plugin glusterfs']);
  });

  it('takes values of variables from the examples beside a file and from its comments', () => {
    writeFileSync(join(folder, '.env.example'), 'A_KEY=one\nB_KEY=your-key\nD_KEY=${A_KEY}_${STACK_NAME}\n');
    const text = '#   C_KEY=three\n#   A_KEY=two\nx: ${A_KEY} ${B_KEY} ${C_KEY:-} ${D_KEY}';
    expect(givenBy(text, [folderBeside(folder)])).toEqual({ A_KEY: 'one', C_KEY: 'three', D_KEY: 'one_s' });
  });

  it('recognizes images that only the file’s author has', () => {
    for (const name of [
      'todo-server',
      'my-app:1.0',
      'localhost:5000/app',
      '192.168.1.5:5000/a/b:2',
      'hub.own.org/a/b',
      '1.dkr.ecr.eu-west-1.amazonaws.com/a',
    ])
      expect(isOwn(name), name).toBe(true);
    for (const name of ['nginx:1.27', 'ngnix', 'somebody/app', 'registry.example.com/app', 'ghcr.io/somebody/app'])
      expect(isOwn(name), name).toBe(false);
  });

  it('deploys a file together with the one beside it that has its networks', async () => {
    writeFileSync(join(folder, 'main.yml'), 'services: { one: { image: nginx } }\nnetworks: { shared: {} }\n');
    const { up, why } = await tried('services: { two: { image: nginx, networks: [shared] } }\n');
    expect(why).toEqual([]);
    expect(up).toBe(true);
  });

  it('uses an empty prefix for the names of volumes', () => {
    const text = 'services:\n  one:\n    volumes:\n      - ${PREFIX}data:/data\nvolumes:\n  data:\n';
    expect(variablesOf(text, {})).toEqual({ PREFIX: '' });
    expect(variablesOf('  environment:\n    - DB_PASSWORD\n', {})).toEqual({ DB_PASSWORD: 'own' });
  });

  it('gives variables without a value one that fits their name', () => {
    expect(
      variablesOf('a: ${A_PORT} ${B_PORT:?needed} ${TAG:-x} $$NOT\n# ${LEFT}\n  - ${DATA}:/data', { A_PORT: '1' }),
    ).toEqual({
      A_PORT: '1',
      B_PORT: '8100',
      DATA: '/srv/own',
    });
  });
});
