import { describe, expect, it } from 'vitest';
import { findingsOf } from '../../../../../src/features/rehearsal/model/findings/index.ts';
import {
  rehearse,
  type Availability,
  type Facts,
  type Finding,
  type Loss,
} from '../../../../../src/features/rehearsal/model/index.ts';
import { readFiles } from '../../../../../src/features/rehearsal/model/lines.ts';
import type { ServiceContent } from '../../../../../src/features/rehearsal/model/stack-content.ts';
import { adviceIn, deployed, findingIn, quick, stackOf } from '../stacks.ts';

const outage: Availability = {
  service: 'app',
  fewest: 0,
  before: 1,
  without: 20,
  isDown: false,
  isComplete: true,
  ports: [],
  worst: 0,
};
const loss: Loss = {
  of: 'node',
  node: 'a',
  leader: false,
  at: 0,
  isLed: true,
  services: [outage],
  leftData: [],
  waiting: [],
};

/** The findings for a service that was down in every trial. The facts are made up, since real trials take seconds. */
function findingsFor(app: ServiceContent, more: Partial<Facts> = {}): Finding[] {
  const broken = { service: 'app', left: 0, before: 1, at: 0 };
  const facts: Facts = {
    ...{ name: 'shop', changes: [], deployedAt: 0, notUp: [], silentPorts: [], pathlessPorts: [], unnamedVolumes: [] },
    release: { isNext: true, services: [outage] },
    broken: [
      { ...broken, kind: 'exits', outcome: 'stopped' },
      { ...broken, kind: 'silent', outcome: 'unnoticed' },
    ],
    losses: [loss],
    ...more,
  };
  const content = {
    services: { app: { image: 'acme/notes:1', ...app } },
    volumes: { local: {}, nfs: { driver_opts: { type: 'nfs' } }, plugin: { driver: 'rexray' } },
  };
  const swarm = { roles: ['manager', 'worker'], names: [], networks: [], volumes: new Set<string>() };
  return findingsOf({
    ...{ facts, content, lines: readFiles([]), files: [], supplied: [], standIns: [], showValues: false },
    observed: { before: new Map(), deployed: new Map(), problems: [], stderr: '', ...swarm },
    variables: { values: {}, assumed: [], unset: [], empty: [], areStated: false, named: [] },
    swarm: 'sized',
    engine: 29,
    stated: { name: true },
  });
}

const fixFor = (app: ServiceContent, more?: Partial<Facts>): string => adviceIn(findingsFor(app, more));

const bind = { type: 'bind', source: '/mnt/notes', target: '/data' };
const volume = (source: string) => ({ type: 'volume', source, target: '/data' });

describe('advice for a service with mounts', () => {
  it.each([
    bind,
    volume('local'),
    volume('nfs'),
    volume('plugin'),
    ...['/app/static/uploads/data', '/app/storage/app/public', '/app/db.sqlite'].map((target) => ({ ...bind, target })),
  ])('adds no second writer to $source', (mount) => {
    expect(fixFor({ volumes: [mount] })).toContain('failure_action: rollback');
    expect(fixFor({ volumes: [mount] })).not.toMatch(/start-first|replicas/);
    expect(findingsFor({ volumes: [mount] }).map(({ kind }) => kind)).toContain('pause-for-data');
  });

  it('lets two tasks share a folder of uploads', () => {
    expect(fixFor({ volumes: [{ ...bind, target: '/app/static/uploads' }] })).toContain('start-first');
  });

  it.each([
    { ...bind, read_only: true },
    { ...volume('nfs'), read_only: true },
    { ...bind, source: '/var/run/docker.sock' },
    { type: 'tmpfs', target: '/tmp' },
    { type: 'bind', source: '/srv/public_collected', target: '/app/public_collected' },
    { ...volume('nfs'), target: '/app/staticfiles' },
  ])('still includes start-first and a second replica for %j', (mount) => {
    expect(fixFor({ volumes: [mount] })).toMatch(/start-first.*replicas: 2/);
  });

  it.each([
    { volumes: [{ ...bind, source: '/srv/app.toml', target: '/etc/app.toml' }] },
    { image: 'acme/postgres-exporter:1' },
  ])("doesn't claim that %j stores data", (app) => {
    const kinds = findingsFor(app).map(({ kind }) => kind);
    expect(kinds.filter((kind) => /^(gap|pause-for)/.test(kind))).toEqual(['gap']);
  });

  it('adds no second task to a database without any', () => {
    expect(fixFor({ image: 'acme/orders_db:3' })).toContain('failure_action: rollback');
    expect(fixFor({ image: 'acme/orders_db:3' })).not.toMatch(/start-first|replicas/);
  });

  it('includes start-first for a read-only local volume', () => {
    expect(fixFor({ volumes: [{ ...volume('local'), read_only: true }] })).toContain('start-first');
  });

  it.each([bind, volume('nfs')])('labels no second node for a writer to $source', (mount) => {
    const deploy = { mode: 'global', placement: { constraints: ['node.labels.notes == true'] } };
    const losses = [
      {
        ...loss,
        waiting: [{ service: 'app', why: 'scheduling constraints not satisfied', unmet: 'constraints' as const }],
      },
    ];
    expect(fixFor({ deploy, volumes: [{ ...mount, read_only: true }] }, { losses })).toContain('--label-add');
    expect(fixFor({ deploy, volumes: [mount] }, { losses })).not.toContain('--label-add');
  });

  it.each([
    ['names a volume', [], { unnamedVolumes: [{ service: 'app', path: '/data' }] }, 'app-data:/data'],
    [
      'pins a service to a node',
      [volume('local')],
      { losses: [{ ...loss, leftData: [{ service: 'app', volume: 'shop_local' }] }] },
      'node.hostname == NODE',
    ],
  ])('%s only so that one task at a time writes to it', (_, volumes, facts, expected) => {
    const startFirst = { order: 'start-first' };
    const fix = fixFor({ volumes, deploy: { update_config: startFirst, rollback_config: startFirst } }, facts);
    expect(fix).toContain(expected);
    expect(fix.match(/order: stop-first/g)).toHaveLength(2);
    expect(fixFor({ volumes, deploy: { replicas: 2 } }, facts)).not.toContain(expected);
  });

  it('names no volume that another service already uses', async () => {
    const rehearsal = await deployed(`services:
  db: { image: "redis:7" }
  backup: { image: "redis:7", volumes: ["db-data:/data"] }
volumes: { db-data: {} }
`);
    expect(findingIn(rehearsal, 'unnamed-volume').suggestion?.lines).toContain('db-data2:/data');
  });

  it('reads writable and read-only bind mounts in both syntaxes', async () => {
    const file = (tag: number): string => `services:
  short: { image: "acme/notes:${tag}", volumes: ["/mnt/a:/data"] }
  long: { image: "acme/notes:${tag}", volumes: [{ type: bind, source: /mnt/b, target: /data }] }
  short-ro: { image: "acme/notes:${tag}", volumes: ["/mnt/c:/data:ro"] }
  long-ro: { image: "acme/notes:${tag}", volumes: [{ type: bind, source: /mnt/d, target: /data, read_only: true }] }
`;
    const { findings } = await rehearse({
      name: 'shop',
      before: stackOf(file(1)),
      stack: stackOf(file(2)),
      ...quick,
    });
    const overlapping = findings.filter(({ suggestion }) => suggestion?.lines?.includes('start-first'));
    expect(overlapping.map(({ service }) => service).sort()).toEqual(['long-ro', 'short-ro']);
  });
});
