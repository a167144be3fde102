import { describe, expect, it } from 'vitest';
import { fillLine, type Predicate, type Judgement } from '../../../../src/lessons/index.ts';
import { checkOf } from '../../../support/checks.ts';
import type { ServiceView, View } from '../../../../src/lab/index.ts';
import { node, service, task, view } from '../views.ts';

/* Checks on the nodes that a service's constraints allow, by the scheduler's rules. */

const nodes = [
  node('swarm-manager', { address: '192.168.99.101' }),
  node('swarm-worker1', { address: '192.168.99.102', labels: { disk: 'ssd' } }),
  node('swarm-worker2', { address: '192.168.99.103', engineLabels: { gpu: 'yes' } }),
];

function db(...constraints: string[]): ServiceView {
  const plain = service('db');
  const { TaskTemplate } = plain.spec;
  return {
    ...plain,
    spec: { ...plain.spec, TaskTemplate: { ...TaskTemplate, Placement: { Constraints: constraints } } },
  };
}

const running = (host: string, ...constraints: string[]): View =>
  view({ nodes, services: [db(...constraints)], tasks: [task('db', 1, host)] });

const judge = (predicate: Predicate, start: View, now = start): Judgement =>
  predicate.begin(start)({ now, answers: new Map() });

describe('a service is pinned to one node', () => {
  it.each([
    'node.hostname==swarm-worker2',
    'node.id==id-swarm-worker2',
    'node.ip==192.168.99.103',
    'node.ip==192.168.99.103/32',
    'engine.labels.gpu==yes',
  ])('by %s', (constraint) =>
    expect(judge(checkOf('{ service: db, pinned: true }'), running('swarm-worker2', constraint)).met).toBe(true),
  );

  it.each(['node.ip==192.168.99.0/24', 'node.platform.os==linux', 'node.role==worker', 'node.ip!=192.168.99.101'])(
    'not by %s',
    (constraint) =>
      expect(judge(checkOf('{ service: db, pinned: true }'), running('swarm-worker2', constraint)).met).toBe(false),
  );
});

describe('a service runs only on some nodes', () => {
  const onManagers = checkOf('{ service: db, constraint: node.role==manager }');

  it('because its own constraints say so, in whatever way', () => {
    for (const constraint of ['node.role==manager', 'node.hostname==swarm-manager', 'node.role != worker'])
      expect(judge(onManagers, running('swarm-manager', constraint)).met).toBe(true);
  });

  it("not because it can't run anywhere", () => {
    const stranded = running('swarm-manager', 'node.role==manager', 'node.labels.typo==yes');
    for (const check of [onManagers, checkOf('{ service: db, kept-off: swarm-worker1 }')])
      expect(judge(check, stranded).message?.en).toBe('No node meets the constraints of `db`.');
  });

  it('even before any node has the label, if the constraint is the one asked for', () => {
    const onTape = checkOf('{ service: db, constraint: node.labels.disk==tape }');
    expect(judge(onTape, running('swarm-manager', 'node.labels.disk == tape')).met).toBe(true);
    expect(judge(onTape, running('swarm-manager', 'node.labels.disc==tape')).met).toBe(false);
  });

  it('not by chance', () => {
    expect(judge(onManagers, running('swarm-manager')).message?.en).toBe(
      'Swarm could still place `db` on `swarm-worker1`.',
    );
  });
});

it('a service is evicted when its constraints no longer allow its node, wherever it runs then', () => {
  const labelled = running('swarm-worker1', 'node.labels.disk==ssd');
  const moved = view({
    nodes: [nodes[0]!, { ...nodes[1]!, labels: {} }, { ...nodes[2]!, labels: { disk: 'ssd' } }],
    services: [db('node.labels.disk==ssd')],
    tasks: [task('db', 1, 'swarm-worker2')],
  });
  expect(judge(checkOf('{ service: db, evicted: true }'), labelled).met).toBe(false);
  expect(judge(checkOf('{ service: db, evicted: true }'), labelled, moved).met).toBe(true);
});

it('another node for a service is neither the one that runs it nor the one that did', () => {
  const line = 'to {other:db}';
  expect(fillLine(line, running('swarm-worker1'))).toBe('to swarm-worker2');
  expect(fillLine(line, running('swarm-worker2'))).toBe('to swarm-worker1');
  const stopped = task('db', 1, 'swarm-worker2', { desiredState: 'shutdown', state: 'shutdown' });
  expect(fillLine(line, view({ nodes, services: [db()], tasks: [stopped] }))).toBe('to swarm-worker1');
});
