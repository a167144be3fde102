import { describe, expect, it } from 'vitest';
import type { ContainerView, View } from '../../../../src/lab/index.ts';
import { sharedNetwork, faultTolerance, rollbackChange, type Predicate } from '../../../../src/lessons/index.ts';
import { checkOf } from '../../../support/checks.ts';
import { node, service, task, view } from '../views.ts';

/** True if the predicate holds, otherwise its message. */
const evaluate = (predicate: Predicate, now: View) => {
  const verdict = predicate.begin(now)({ now, answers: new Map() });
  return verdict.met || verdict.message?.en;
};

const networks = Object.fromEntries(
  ['ingress', 'front', 'back'].map((name) => [
    name,
    {
      id: name,
      name,
      driver: 'overlay',
      subnet: undefined,
      gateway: undefined,
      attachable: false,
      internal: false,
      ingress: name === 'ingress',
    },
  ]),
);
const on = (...ids: readonly string[]) => ({ networks: ids.map((networkId) => ({ networkId, addresses: [] })) });
const base = view({
  services: [
    service('app_vote', { ports: [{ TargetPort: 80, PublishedPort: 5000 }] }),
    service('app_db'),
    service('app_worker', { specVersion: 7 }),
    service('other'),
  ],
  tasks: [
    task('app_vote', 1, 'swarm-worker1', on('ingress', 'front')),
    task('app_db', 1, 'swarm-worker2', on('ingress', 'back')),
    task('app_worker', 1, 'swarm-manager', { ...on('front', 'back'), state: 'starting' }),
  ],
});
const app: View = { ...base, swarm: { ...base.swarm!, networks } };

describe('services of a stack', () => {
  it('are counted when all their tasks run', () => {
    expect(evaluate(checkOf('{ stack: app, services: 2 }'), app)).toBe(true);
    expect(evaluate(checkOf('{ stack: app, services: 3 }'), app)).toBe('2 of 3 services in the `app` stack are up.');
  });

  it('share a network only if it is not the ingress network', () => {
    expect(sharedNetwork(app, 'app_vote', 'app_db')).toBeUndefined();
    expect(evaluate(checkOf('{ service: app_vote, isolated-from: app_db }'), app)).toBe(true);
    expect(evaluate(checkOf('{ service: app_worker, shares-network-with: app_db }'), app)).toBe(true);
    expect(evaluate(checkOf('{ service: app_vote, shares-network-with: app_db }'), app)).toBe(
      "`app_vote` and `app_db` don't share a network yet.",
    );
    expect(evaluate(checkOf('{ service: app_vote, isolated-from: app_worker }'), app)).toBe(
      "`app_vote` and `app_worker` are both on the `front` network, but they shouldn't share one.",
    );
    expect(evaluate(checkOf('{ service: app_vote, isolated-from: gone }'), app)).toBe(
      "There's no service named `gone`.",
    );
  });

  it('publish ports or not', () => {
    expect(evaluate(checkOf('{ service: app_db, publish: none }'), app)).toBe(true);
    expect(evaluate(checkOf('{ service: app_vote, publish: none }'), app)).toBe(
      '`app_vote` still publishes `5000:80`.',
    );
  });

  it('count as deployed again even when their spec has not changed', () => {
    const judge = checkOf('{ service: app_worker, redeployed: true }').begin(app);
    expect(judge({ now: app, answers: new Map() }).met).toBe(false);
    const now = view({ services: [service('app_worker', { specVersion: 8 })] });
    expect(judge({ now, answers: new Map() }).met).toBe(true);
  });
});

describe('answers computed from the lab', () => {
  it('name what a rollback would change', () => {
    const [one, two] = [service('web', { desired: 1 }).spec, service('web', { desired: 2 }).spec];
    const newer = { ...one, TaskTemplate: { ...one.TaskTemplate, ContainerSpec: { Image: 'nginx:2' } } };
    const after = (spec: typeof one, previousSpec?: typeof one) =>
      rollbackChange('web', view({ services: [service('web', { spec, previousSpec })] }));
    expect([after(one), after(one, one), after(two, one), after(newer, one)]).toEqual([
      'nothing',
      'nothing',
      'replicas',
      'image',
    ]);
  });

  it('tell how many managers can fail', () => {
    const names = ['manager1', 'manager2', 'manager3'];
    const managers = (lost: number) =>
      view({ nodes: names.map((name, i) => node(name, i < lost ? { reachability: 'unreachable' } : {})) });
    expect([0, 1, 2].map((lost) => faultTolerance(managers(lost)))).toEqual([1, 0, 0]);
  });
});

/** A view in which service db runs one task, whose volume has these files. */
function database(id: string, files: Readonly<Record<string, string>>): View {
  const running = task('db', 1, 'swarm-worker1', { id, containerId: id });
  const now = view({ services: [service('db')], tasks: [running] });
  const container = {
    id,
    host: 'swarm-worker1',
    mounts: [{ Type: 'volume', Name: 'v', Destination: '/var/lib/postgresql/data' }],
  } as unknown as ContainerView;
  const host = now.hosts['swarm-worker1']!;
  const volumeFiles = Object.fromEntries(Object.entries(files).map(([name, text]) => [`v/${name}`, text]));
  return { ...now, containers: { [id]: container }, hosts: { 'swarm-worker1': { ...host, volumeFiles } } };
}
const holding = (n: number) => ({
  PG_VERSION: '15\n',
  'accounts.json': '{"postgres":"postgres"}',
  'base/databases.json': JSON.stringify({ postgres: n > 0 ? { votes: { rows: Array(n).fill(['x', 'a']) } } : {} }),
});

describe('the database of the voting app', () => {
  it('shows its votes and its password', () => {
    expect(evaluate(checkOf('{ database: db, votes: 2 }'), database('a', holding(2)))).toBe(true);
    expect(evaluate(checkOf('{ database: db, votes: 2 }'), database('a', holding(1)))).toBe(
      '`db` holds 1 vote, and you need 2.',
    );
    expect(
      evaluate(checkOf('{ database: db, votes: 99 }'), database('a', { PG_VERSION: '15\n' })),
      'a file too big for the view',
    ).toBe(true);
    expect(evaluate(checkOf('{ database: db, password: postgres }'), database('a', holding(0)))).toBe(true);
    expect(evaluate(checkOf('{ database: db, password: s3cret }'), database('a', holding(0)))).toBe(
      "`db` doesn't accept the password `s3cret`.",
    );
  });

  it('keeps its votes when its container is replaced, or loses them', () => {
    const judge = checkOf('{ database: db, votes-survived: true }').begin(database('a', holding(0)));
    const met = (now: View) => judge({ now, answers: new Map() }).met;
    const views = [database('a', holding(1)), database('b', holding(0)), database('b', holding(1))];
    expect(views.map(met), 'lost, then a new vote').toEqual([false, false, false]);
    expect([database('b', {}), database('c', holding(1))].map(met), 'replaced, votes kept').toEqual([false, true]);
  });
});
