import * as fc from 'fast-check';
import { FakeEngine, status } from '../../unit/emulator/docker/fake-engine.ts';
import { applyChanges, changes, unusualText, internalError, type Change, type Json } from './mutations.ts';

/** A file that uses nearly all supported keys. */
const fullFile: Json = {
  version: '3.8',
  services: {
    web: {
      image: 'nginx:1.27',
      command: ['nginx', '-g', 'daemon off;'],
      environment: { A: '1', B: null },
      ports: ['8080:80', { target: 443, published: 8443, protocol: 'tcp', mode: 'host' }],
      networks: { front: { aliases: ['site'] }, back: null },
      volumes: ['data:/data:ro', { type: 'tmpfs', target: '/tmp', tmpfs: { size: 1000 } }],
      secrets: ['key', { source: 'key', target: 'k', mode: 256 }],
      configs: [{ source: 'site', target: '/site' }],
      healthcheck: { test: ['CMD', 'true'], interval: '5s', retries: 3 },
      deploy: {
        mode: 'replicated',
        replicas: 3,
        labels: { a: 'b' },
        update_config: { parallelism: 1, delay: '5s', order: 'start-first', failure_action: 'rollback' },
        restart_policy: { condition: 'on-failure', max_attempts: 3, window: '10s' },
        placement: { constraints: ['node.role==worker'], preferences: [{ spread: 'node.labels.zone' }] },
        resources: { limits: { cpus: '0.5', memory: '64M' }, reservations: { memory: '16M' } },
        endpoint_mode: 'vip',
      },
      extra_hosts: ['db:10.0.0.9'],
      logging: { driver: 'json-file', options: { 'max-size': '1m' } },
      ulimits: { nofile: { soft: 100, hard: 200 }, nproc: 5 },
      stop_grace_period: '20s',
      labels: ['x=y'],
      dns: '8.8.8.8',
      init: true,
    },
    db: { image: '${DB:-redis:7}', deploy: { mode: 'global' }, depends_on: ['web'] },
  },
  networks: {
    front: { driver: 'overlay', attachable: true, ipam: { config: [{ subnet: '10.9.0.0/24' }] } },
    back: { external: true, name: 'shared' },
  },
  volumes: { data: { driver: 'local', driver_opts: { a: 'b' } } },
  secrets: { key: { file: './key.txt' } },
  configs: { site: { external: true } },
  'x-more': { anything: 1 },
};

const keys =
  'services image deploy replicas ports networks volumes secrets target published external name file x-y mode'.split(
    ' ',
  );

/** A mistake in the text of a file: some characters are missing, others are inserted. */
interface TextMistake {
  readonly at: number;
  readonly drop: number;
  readonly put: string;
}

/** Files with mistakes in their values and in their syntax. */
export interface ComposeFiles {
  readonly operations: readonly { readonly list: readonly Change[]; readonly mistakes: readonly TextMistake[] }[];
}

const mistake = fc.record({
  at: fc.nat(2000),
  drop: fc.nat(3),
  put: fc.oneof(
    fc.constantFrom(':', '- ', '\n', '  ', '\t', '[', '}', '&a ', '*a', '<<: ', '"', '${', '$', '|', '#'),
    unusualText,
  ),
});

export const files: fc.Arbitrary<ComposeFiles> = fc.record({
  operations: fc.array(
    fc.record({
      list: changes(keys),
      mistakes: fc.oneof({ weight: 3, arbitrary: fc.constant([]) }, fc.array(mistake, { maxLength: 3 })),
    }),
    { minLength: 1, maxLength: 25, size: 'max' },
  ),
});

/** Writes YAML in block style where possible, so that mistakes also affect the indentation. */
function yaml(value: Json, indent = ''): string {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  const entries = Object.entries(value);
  if (entries.length === 0) return Array.isArray(value) ? '[]' : '{}';
  return entries
    .map(([key, each]: [string, Json]) => {
      const nested = typeof each === 'object' && each !== null && Object.keys(each).length > 0;
      const start = Array.isArray(value) ? '-' : `${/^[\w-]+$/.test(key) ? key : JSON.stringify(key)}:`;
      return `\n${indent}${start} ${yaml(each, nested ? `${indent}  ` : indent)}`;
    })
    .join('');
}

/** Checks that `docker stack config` and `docker stack deploy` accept each file, or refuse it with an error of Docker. */
export async function checkComposeFiles({ operations }: ComposeFiles): Promise<void> {
  const fake = new FakeEngine();
  fake.answerAll(({ method, target }) => {
    if (method === 'POST') return { ID: 'x', Id: 'x' };
    if (target.includes('/info')) return { Swarm: { ControlAvailable: true } };
    if (/\/(secrets|configs|distribution)\/./.test(target)) return status(404, 'not found');
    return /\/networks\/./.test(target) ? { Id: 'x', Name: 'x', Scope: 'swarm', Driver: 'overlay' } : [];
  });
  const { files: disk } = fake.host.root;
  disk.writeFile('/root/key.txt', 'k', { parents: true });
  for (const { list, mistakes } of operations) {
    const text = mistakes.reduce(
      (before, { at, drop, put }) =>
        before.slice(0, at % before.length) + put + before.slice((at % before.length) + drop),
      yaml(applyChanges(fullFile, list)),
    );
    disk.writeFile('/root/file.yml', text);
    for (const verb of [['config'], ['deploy', '--detach', 's']]) {
      const { stdout, stderr, exit } = await fake.run([
        'docker',
        'stack',
        verb[0] ?? '',
        '-c',
        'file.yml',
        ...verb.slice(1),
      ]);
      if (exit === undefined) throw new Error(`docker stack ${verb[0] ?? ''} hangs: ${text}`);
      if (exit !== 0 && stderr === '') throw new Error(`failed without a message: ${text}`);
      const printed = (verb[0] === 'config' ? '' : stdout) + stderr;
      if (internalError.test(printed) && !internalError.test(text)) throw new Error(`${printed}\n${text}`);
    }
  }
}
