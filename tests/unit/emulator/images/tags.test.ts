import { describe, expect, it } from 'vitest';
import { parseReference } from '../../../../src/emulator/engine/images/reference.ts';
import { catalogue } from '../../../../src/emulator/images/hub/facts.ts';
import { hub } from '../../../../src/emulator/images/hub/index.ts';
import { isOneOff } from '../../../../src/emulator/text/one-off.ts';
import { taggedAs } from '../../../../src/emulator/images/hub/tags.ts';
import { table, target } from '../../../../scripts/generate/image-table.ts';
import { readFileSync } from 'node:fs';

const exists = (name: string): boolean => {
  const ref = parseReference(name);
  return ref !== undefined && hub.find(ref.name, ref.tag ?? 'latest') !== undefined;
};

it('the table of images is current (node scripts/generate/image-table.ts)', () => {
  expect(readFileSync(target, 'utf8')).toBe(table());
});

it('a wrong field in data/images.json is reported with its image', () => {
  const entry = {
    name: 'my/app',
    about: '',
    tags: { release: '1' },
    latest: '1',
    ports: [80],
    sizeMB: 1,
    confidence: '',
  };
  expect(() => table(JSON.stringify([entry]))).toThrow(
    /^data\/images\.json has mistakes:\nmy\/app\.ports\.0: .*string.*\nmy\/app\.tags: .*"release"$/,
  );
  expect(() => table(JSON.stringify([entry, entry]))).toThrow('my/app: is listed twice');
});

describe('a tag that stack files name', () => {
  it.each(
    `nginx:1.27-alpine-slim redis:6.2-alpine3.14 postgres:15.3-alpine mysql:8.0.35 mongo:4-xenial node:18.17.1-bullseye-slim
    prom/prometheus:v2.36.2 haproxy:2.9 grafana/grafana:9.0.0 traefik:v1.7.12-alpine rabbitmq:3.8-management-alpine
    wordpress:6.4-php8.2-fpm-alpine elasticsearch:7.17.9 minio/minio:RELEASE.2023-01-02T03-04-05Z gitlab/gitlab-ce:16.11.0-ce.0
    quay.io/prometheus/node-exporter:v1.8.2 ghcr.io/mealie-recipes/mealie:v3.23.1 grafana/loki:2.9.0-amd64 codeberg.org/forgejo/forgejo:16 grafana/grafana:6.0.0-beta2 grafana/loki:main-1b1e47f bitnamilegacy/postgresql:14 bitnami/postgresql`.split(
      /\s+/,
    ),
  )('%s exists', (name) => {
    expect(exists(name)).toBe(true);
  });

  it.each(
    `nginx:1.99 nginx:2 nginx:latest-alpine nginx:1.27-windows ubuntu:22 ubuntu:22.05 redis:99 postgres:99 node:99 python:3.99-slim
    prom/prometheus:2.36.2 elasticsearch elasticsearch:7 bitnami/postgresql:14 grafana/grafana:99 alpine:3.99`.split(
      /\s+/,
    ),
  )('%s does not', (name) => {
    expect(exists(name)).toBe(false);
  });

  it.each([
    'nginx:1.31.5',
    'nginx:1.32',
    'nginx:1.32.0-alpine',
    'postgres:19',
    'postgres:18.7',
    'node:27',
    'traefik:v3.8',
  ])('%s may have come out since the table was made', (name) => {
    expect(exists(name)).toBe(true);
  });

  it('stands for the newest version of its line', () => {
    const version = (name: string, tag: string): string | undefined => {
      const { tags, latest } = catalogue.get(name)!;
      return taggedAs(tags, latest, tag)?.release.version;
    };
    expect(version('postgres', '9.6-alpine')).toBe('9.6.24');
    expect(version('redis', '3')).toBe('3.2.12');
    expect(version('mysql', '5')).toBe('5.7.44');
    expect(version('rabbitmq', '3-management')).toBe('3.13.7');
  });
});

describe('a name that no table has', () => {
  it.each([
    'somebody/app:1.4',
    'ghcr.io/somebody/app',
    'registry.gitlab.com/group/project/app:main',
    'dwos/api-gateway',
  ])('%s could exist', (name) => {
    expect(exists(name)).toBe(true);
  });

  it.each(
    'ngnix postgress my-app grafana/grafanna portaner/portainer traefik/whoam username/repo your-name/app youruser/app example/app somebody/app:your-tag'.split(
      ' ',
    ),
  )('%s does not exist', (name) => {
    expect(exists(name)).toBe(false);
  });

  it('is a typing mistake if one letter differs from a known name', () => {
    for (const near of ['nginxx', 'ngix', 'nginz', 'ngnix']) expect(isOneOff(near, 'nginx'), near).toBe(true);
    for (const far of ['nginx', 'nignxx', 'nginxxx', 'redis']) expect(isOneOff(far, 'nginx'), far).toBe(false);
  });
});
