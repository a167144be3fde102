// @module-tag slow
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Conversion } from '../../../../../src/features/rehearsal/model/convert/index.ts';
import { converted, shop, shopChoices } from './project.ts';

const edited = (from: string | RegExp, to: string) => (conversion: Conversion) => ({
  ...conversion,
  files: conversion.files.map((file) =>
    typeof file.content === 'string' ? { ...file, content: file.content.replace(from, to) } : file,
  ),
});

describe('the comparison', () => {
  const app = converted(shop, { choices: shopChoices });

  it('finds only listed differences after a conversion', async () => {
    const { verdict, differences } = await app.compare();
    expect(verdict).toBe('same');
    expect(differences).toContainEqual({
      service: 'db',
      aspect: 'ports',
      subject: '5432/tcp on one address',
      isListed: true,
    });
  });

  it.each([
    ['environment: GREETING', '${STACK_ENV_GREETING}', `'"Hello, world"'`],
    ['command: arguments', '- serve', '- debug'],
    ['user: ID', 'user: app', 'user: "0"'],
    ['files: /etc/nginx/nginx.conf', 'events {}', 'http {}'],
    ['files: data /var/lib/postgresql', 'name: shop_data', 'name: stack_data'],
    ['files: data /var/lib/postgresql', 'node.labels.shop.data == true', 'node.role == manager'],
    ['names: shop-database', '- shop-database', '- database'],
    ['ports: 5433/tcp', '\n  db:\n', '\n  db:\n    ports: ["5433:5433"]\n'],
    ['files: write /var/lib/postgresql', 'data:/var/lib/postgresql', 'data:/var/lib/postgresql:ro'],
    ['ports: from proxy', /(?<=\n {2}proxy:[^]* networks:\n)/, '      back:\n'],
    ['bind source path does not exist', '\n  proxy:\n', '\n  proxy:\n    volumes: ["/srv/site:/site"]\n'],
    ['Additional property profiles', '\n  proxy:\n', '\n  proxy:\n    profiles: [a]\n'],
  ])('catches a planted fault: %s', async (found, from, to) => {
    const { verdict, summary } = await app.compare(edited(from, to));
    expect([verdict, summary.en.toLowerCase()]).toEqual(['fault', expect.stringContaining(found.toLowerCase())]);
    expect(summary.en).not.toContain('tr0ub4dor');
  });

  it.each([
    ['# The shop', '# Our shop', 'same', 'gets the same'],
    [/(?<=\n {2}proxy:[^]*?healthcheck:\n)/, '      test: curl localhost\n', 'same', 'gets the same'],
    ['name: shop_data', 'name: orders', 'loses-data', 'db (/var/lib/postgresql)'],
    ['\n  proxy:\n', '\n  front:\n', 'edited', 'proxy (service: *)'],
    ['\n  proxy:\n', '\n  proxy:\n    profiles: [a]\n', 'incomplete', 'Additional property profiles'],
    ['\n  proxy:\n', '\n  proxy: [\n', 'incomplete', 'yaml'],
  ])("judges the owner's version of the stack file: %j to %j", async (from, to, expected, found) => {
    const { verdict, summary } = await app.compareEdited(app.file('stack.yml').replace(from, to));
    expect([verdict, summary.en]).toEqual([expected, expect.stringContaining(found)]);
  });

  it("doesn't vouch for a project that Compose can't start", async () => {
    const twice = converted('services: { a: { image: a, ports: ["80:80"] }, b: { image: b, ports: ["80:80"] } }');
    expect(await twice.compare()).toMatchObject({
      verdict: 'incomplete',
      summary: { en: expect.stringMatching(/already allocated/) as string },
    });
  });
});

describe('whatever a rule says about itself, the comparison notices', () => {
  const socket = '/var/run/docker.sock:/var/run/docker.sock';
  const traefik = `services:
  proxy: { image: "traefik:v3.6", command: [--providers.docker], volumes: ["${socket}"] }
  site:
    image: a
    expose: [80]
    labels: [traefik.http.routers.site.rule=Path(/), traefik.http.routers.site.middlewares=zip@docker]`;

  it.each([
    ['files: keep /etc/app', 'services: { a: { image: a, volumes: [./etc:/etc/app] } }', /bind\n +source: .*/, 'tmpfs'],
    [
      'files: write /app.conf',
      'services: { a: { image: a, volumes: [./etc/app.conf:/app.conf] } }',
      /(?<=\n( +)target: .*)$/m,
      '\n$1read_only: true',
    ],
    ['routes: site', traefik, '@swarm', '@docker'],
    ['routes: site', traefik, /.*server.port.*/, ''],
    [
      'routes: container of b',
      `services: { a: { image: a, volumes: ["${socket}"] }, b: { image: b } }`,
      /data == true(?![^]*data == true)/,
      'x',
    ],
    [
      'names: api in its health check',
      'services: { api: { image: a, healthcheck: { test: curl api } } }',
      'hostname: api',
      '',
    ],
    [
      'ports: 80/tcp',
      'services: { a: { image: a, ports: [{ target: 80, published: 80, mode: host }] } }',
      'data == true',
      'x',
    ],
  ])('a lost ability: %s', async (found, project, from, to) => {
    const app = converted({ 'compose.yaml': project, 'etc/app.conf': 'port 80' });
    expect((await app.compare()).summary.en).toContain('each container gets the same');
    const { verdict, summary } = await app.compare(edited(from, to));
    expect([verdict, summary.en]).toEqual(['fault', expect.stringContaining(found)]);
  });
});

it('explains every difference of the rarer keys, whichever choice is made', async () => {
  const project = {
    'compose.yaml': String.raw`
services:
  app:
    build: .
    entrypoint: ''
    command: [run]
    init: true
    hostname: box
    tmpfs: [/scratch]
    shm_size: 1g
    links: ['git:repository']
    extra_hosts: ['host.docker.internal:host-gateway', 'old:10.1.1.1']
    volumes: ['./src:/app/src', '/app/node_modules', './site:/etc/site', 'C:\data:/data', '/etc/localtime:/etc/localtime:ro']
    secrets: [token, absent, outer]
    configs: [{ source: inline, target: /etc/inline }]
    ports: ['10.0.0.5:81:80', '3000', '5000-5002:5000-5002/udp']
  git:
    image: gitea/gitea
    ports: ['22:22', { target: 80, published: 8080, mode: host }]
    volumes: ['files:/files', 'shared:/shared', './logs:/logs', '/var/run/docker.sock:/var/run/docker.sock']
    networks: [default, edge]
    logging: { driver: loki }
    deploy: { placement: { constraints: [node.labels.zone == a] } }
  back.up:
    image: restic/restic
    volumes_from: ['git:ro']
    group_add: [disk]
  exporter: { image: a, network_mode: host }
  vpn: { image: a, devices: [/dev/net/tun] }
  behind: { image: a, network_mode: 'service:vpn' }
  idle: { image: a, scale: 0 }
networks: { edge: { external: true } }
volumes:
  files:
  shared: { driver_opts: { type: nfs, o: addr=10.0.0.9, device: ':/shared' } }
secrets:
  token: { environment: TOKEN }
  absent: { file: ./absent.txt }
  outer: { external: true }
configs: { inline: { content: 'price: $$5' } }
`,
    '.env': 'TOKEN=s3cret-t0ken',
    'src/main.py': 'print(1)',
    'site/start.sh': '#!/bin/sh',
  };
  const { changes } = converted(project);
  const decisions = changes.flatMap(({ decision }) => decision ?? []);
  expect(changes.filter(({ decision, explains }) => explains.length > 0 && (!decision || decision.chosen))).toEqual([]);
  for (const turn of [0, 1, 2]) {
    const choices = Object.fromEntries(decisions.map(({ id, choices: all }) => [id, all[turn % all.length]!.id]));
    expect((await converted(project, { choices }).compare()).summary.en).toContain('each container gets the same');
  }
});

it('gives a container any value unchanged, wherever it was written', async () => {
  const pieces = [
    'a',
    ' ',
    '$',
    '${A}',
    '"',
    "'",
    '\\',
    '#',
    ': ',
    '\n',
    '{{',
    '}}',
    '`',
    '=',
    '한',
    'yes',
    '010',
    '~',
  ];
  const value = fc.array(fc.constantFrom(...pieces), { maxLength: 5 }).map((parts) => parts.join(''));
  await fc.assert(
    fc.property(fc.array(value, { minLength: 20, maxLength: 20 }), async (values) => {
      const named = (prefix: string, of: (text: string, i: number) => string | null) =>
        Object.fromEntries(values.map((text, i) => [`${prefix}${i}`, of(text, i)]));
      const literal = (text: string): string => text.replaceAll('$', '$$$$');
      const environment = {
        ...named('WRITTEN', literal),
        ...named('PASSWORD', literal),
        ...named('GIVEN', () => null),
        ...named('USED', (_, i) => `<\${GIVEN${i}}>`),
      };
      const project = JSON.stringify({ services: { app: { image: 'a', command: values.map(literal), environment } } });
      const variables = named('GIVEN', (text) => text) as Record<string, string>;
      expect((await converted(project, { variables }).compare()).summary.en).toContain('each container gets the same');
    }),
    { numRuns: 8 },
  );
});
