import { describe, expect, test } from 'vitest';
import type { ContainerView, HostView, TaskView, View } from '../../../../src/lab/index.ts';
import { hostRows, withoutLeader } from '../../../../src/ui/lab/map/model/hosts.ts';
import { fold, followsReplacement, withoutNode } from '../../../../src/ui/lab/map/model/tasks.ts';
import { node, service, task, viewOf } from '../view.ts';

const t = { noReport: 'no report', missing: 'missing', stopping: 'stopping' };
const web = service('s-web', 'web');
const rowOf = (view: View, host: string) => hostRows(view, t).find((row) => row.name === host)!;

/** The tasks of a host in words, with the number of past tasks that are hidden at first. */
const words = (view: View, host: string, now = 0): string[] => {
  const { rows, history } = fold(rowOf(view, host).tasks, now);
  return [
    ...rows.map((row, i) => {
      const { label, name, word, look } = row;
      return followsReplacement(row, rows[i - 1]) ? `\\_ ${name} ${word}` : `${label} ${name} ${word} ${look}`;
    }),
    ...(history.length > 0 ? [`+${history.length}`] : []),
  ];
};

/** The view with a host in another state. */
function withHost(view: View, name: string, changes: Partial<HostView>): View {
  return { ...view, hosts: { ...view.hosts, [name]: { ...view.hosts[name]!, ...changes } } };
}

describe('the rows of a host', () => {
  test('a task that is told to stop says so while it still runs', () => {
    const view = viewOf({ services: [web], tasks: [task('old', 'web', 1, 'n2', { desiredState: 'shutdown' })] });
    expect(words(view, 'w')).toEqual(['1 web.1 stopping past']);
  });

  test('running containers that belong to no task are listed on their host', () => {
    const container = (name: string, more: Partial<ContainerView> = {}): [string, ContainerView] => [
      name,
      { name, host: 'm', state: 'running', taskId: undefined, ...more } as ContainerView,
    ];
    const containers = Object.fromEntries([
      container('registry'),
      container('old', { state: 'exited' }),
      container('web.1.x', { taskId: 'x' }),
      container('probe', { host: 'spare' }),
    ]);
    const rows = hostRows({ ...viewOf({}), containers }, t);
    expect(rows.map((row) => row.containers.map(({ name }) => name))).toEqual([['registry'], [], ['probe']]);
  });

  test('hosts come in the order of the topology, with their state as the managers see it', () => {
    const rows = hostRows(
      viewOf({ nodes: [node('n1', 'm', { leader: true }), node('n2', 'w', { availability: 'drain' })] }),
      t,
    );
    expect(rows.map((row) => [row.name, row.manager?.word, row.status?.word, row.availability?.word])).toEqual([
      ['m', 'Leader', 'Ready', 'Active'],
      ['w', undefined, 'Ready', 'Drain'],
      ['spare', undefined, undefined, undefined],
    ]);
  });

  test('a host in a swarm of its own is shown with that swarm', () => {
    const view = viewOf({ nodes: [node('n1', 'm', { leader: true })] });
    const { spare } = view.hosts;
    const swarm = {
      ...view.swarm!,
      leader: 'x',
      nodes: { x: node('x', 'spare', { leader: true, role: 'manager' }) },
      tasks: {},
    };
    const rows = hostRows(
      {
        ...view,
        hosts: { ...view.hosts, spare: { ...spare!, swarm: { state: 'active', nodeId: 'x', manager: true } } },
        otherSwarms: [{ ...swarm, tasks: { t: task('t', 'lost', 1, 'x') } }],
      },
      t,
    );
    const seen = rows.map((row) => [row.name, row.apart, row.manager?.word, row.tasks.length]);
    expect(seen).toContainEqual(['m', false, 'Leader', 0]);
    expect(seen).toContainEqual(['spare', true, 'Leader', 1]);
  });

  test('a task that does not run yet is drawn as one that is wanted', () => {
    const tasks = [task('t', 'web', 1, 'n2', { state: 'preparing' })];
    expect(words(viewOf({ services: [web], tasks }), 'w')).toEqual(['1 web.1 Preparing pending']);
  });

  test('services come in the order of their creation, global ones without a slot', () => {
    const tasks = [task('g', 'agent', 0, 'n2'), task('t', 'web', 1, 'n2')];
    const services = [web, service('s-agent', 'agent', { mode: 'global' })];
    expect(words(viewOf({ services, tasks }), 'w')).toEqual(['1 web.1 Running new', ' agent Running new']);
  });

  test('replaced tasks of a node that is down are past tasks without a report', () => {
    const nodes = [node('n1', 'm', { leader: true }), node('n2', 'w', { state: 'down' })];
    const tasks = [
      task('t', 'web', 1, 'n2', { desiredState: 'shutdown' }),
      task('u', 'web', 1, 'n1', { createdAt: 1 }),
    ];
    const view = withHost(viewOf({ nodes, services: [web], tasks }), 'w', { powered: false });
    expect(words(view, 'w')).toEqual(['1 web.1 no report past']);
    expect(words(view, 'm')).toEqual(['1 web.1 Running new']);
  });

  test('old and new versions are told apart only during an update', () => {
    const tasks = [task('t', 'web', 1, 'n2', { upToDate: false })];
    expect(words(viewOf({ services: [web], tasks }), 'w')).toEqual(['1 web.1 Running new']);
    const update = { state: 'updating', message: '', startedAt: 0, completedAt: undefined } as const;
    const updating = service('s-web', 'web', { update });
    expect(words(viewOf({ services: [updating], tasks }), 'w')).toEqual(['1 web.1 Running old']);
  });

  test('a completed task of a job is not a past task', () => {
    const tasks = [task('t', 'web', 1, 'n2', { state: 'complete', desiredState: 'complete' })];
    expect(words(viewOf({ services: [web], tasks }), 'w')).toEqual(['1 web.1 Complete new']);
  });
});

describe('past tasks', () => {
  const second = 1_000_000;
  const past = (id: string, slot: number, createdAt: number, state: TaskView['state'], nodeId = 'n2') =>
    task(id, 'web', slot, nodeId, { desiredState: 'shutdown', state, createdAt });

  test('the latest failure of a slot stays until its replacement has run for ten seconds', () => {
    const tasks = [
      past('a', 1, 1, 'failed'),
      past('b', 1, 3, 'failed'),
      past('c', 2, 4, 'shutdown'),
      task('f', 'web', 2, 'n2', { createdAt: 5 }),
      task('e', 'web', 1, 'n2', { createdAt: 5, since: 20 * second }),
    ];
    const view = viewOf({ services: [web], tasks });
    const [first, other] = ['1 web.1 Running new', '2 web.2 Running new'];
    expect(words(view, 'w', 29 * second)).toEqual([first, '\\_ web.1 Failed', other, '+2']);
    expect(words(view, 'w', 30 * second)).toEqual([first, other, '+3']);
  });

  test('a failure stays for as long as its slot has no running task', () => {
    const wanted = service('s-web', 'web', { desired: 2, running: 0 });
    const tasks = [past('a', 1, 1, 'failed'), past('b', 2, 1, 'failed'), task('c', 'web', 2, 'n1', { state: 'ready' })];
    expect(words(viewOf({ services: [wanted], tasks }), 'w', 3600 * second)).toEqual([
      '1 web.1 Failed past',
      '2 web.2 Failed past',
    ]);
  });

  test("one that was replaced elsewhere isn't drawn as the history of the task above it", () => {
    const tasks = [
      task('a', 'web', 1, 'n2'),
      past('b', 2, 1, 'failed'),
      task('c', 'web', 2, 'n1', { createdAt: 2, since: second }),
    ];
    expect(words(viewOf({ services: [web], tasks }), 'w')).toEqual(['1 web.1 Running new', '2 web.2 Failed past']);
  });

  test("an old failure doesn't come back when the task that followed it is lost", () => {
    const tasks = [
      past('a', 1, 1, 'rejected'),
      past('b', 1, 2, 'running'),
      task('c', 'web', 1, '', { state: 'pending' }),
    ];
    expect(words(viewOf({ services: [web], tasks }), 'w').join()).not.toContain('Rejected');
  });

  test('a failed global task folds once its node is no longer meant to run one', () => {
    const global = service('s-web', 'web', { mode: 'global', desired: 1, running: 1 });
    const tasks = [task('a', 'web', 0, 'n1'), past('b', 0, 1, 'failed')];
    expect(words(viewOf({ services: [global], tasks }), 'w')).toEqual(['+1']);
  });
});

describe('what a service wants and no node has', () => {
  const waiting = (view: View): string[] =>
    withoutNode(view, t).map(({ name, word, look }) => `${name} ${word} ${look}`);

  test('is a task that waits for a node', () => {
    const view = viewOf({ services: [web], tasks: [task('t', 'web', 1, '', { state: 'pending' })] });
    expect(waiting(view)).toEqual(['web.1 Pending pending']);
  });

  test('is a slot without a task, unless a task elsewhere fills its place', () => {
    const wants = service('s-web', 'web', { desired: 3 });
    const ended = task('t', 'web', 2, 'n2', { state: 'failed' });
    const others = [task('u', 'web', 1, 'n2'), task('v', 'web', 4, 'n1')];
    expect(waiting(viewOf({ services: [wants], tasks: [ended, ...others] }))).toEqual(['web.2 missing pending']);
    const all = [...others, task('w', 'web', 5, 'n1', { state: 'starting' })];
    expect(waiting(viewOf({ services: [wants], tasks: all }))).toEqual([]);
  });
});

describe('a host that takes no part', () => {
  const tasks = [task('t', 'web', 1, 'n2', { containerId: 'c' })];
  const view = viewOf({ services: [web], tasks });
  const seen = (now: View): unknown[] => [rowOf(now, 'w').status?.word, rowOf(now, 'w').trouble, ...words(now, 'w')];
  const running = { c: { state: 'running' } } as unknown as View['containers'];

  test('cannot report without power or cable, while the managers still call it Ready', () => {
    const off = withHost(view, 'w', {
      powered: false,
      engine: 'stopped',
      swarm: { state: 'inactive', nodeId: 'n2', manager: false },
    });
    expect(seen(off)).toEqual(['Ready', 'poweredOff', '1 web.1 no report new']);
    const cut = withHost({ ...view, containers: running }, 'w', { cutFrom: ['m', 'spare'] });
    expect(seen(cut)).toEqual(['Ready', 'unplugged', '1 web.1 no report new']);
  });

  test('has no containers after it has left', () => {
    const left = withHost(view, 'w', { swarm: { state: 'inactive', nodeId: '', manager: false } });
    expect(seen(left)).toEqual(['Ready', 'leftSwarm', '1 web.1 Exited pending']);
  });

  test('is locked as a manager, and its containers have stopped', () => {
    const locked = withHost(view, 'w', { swarm: { state: 'locked', nodeId: 'n2', manager: false } });
    expect(seen(locked)).toEqual(['Locked', undefined, '1 web.1 Exited pending']);
  });
});

test('without a leader, the containers tell which tasks run', () => {
  const reachability = 'reachable' as const;
  const nodes = [
    node('n1', 'm', { role: 'manager', reachability }),
    node('n2', 'w', { role: 'manager', reachability: 'unreachable', state: 'down' }),
  ];
  const tasks = [
    task('t', 'web', 1, 'n1', { containerId: 'c' }),
    task('u', 'web', 2, 'n1', { containerId: 'gone' }),
    task('v', 'web', 3, 'n2', { containerId: 'off' }),
  ];
  const before = viewOf({ nodes, services: [web], tasks });
  const view = withHost(
    {
      ...before,
      swarm: { ...before.swarm!, leader: undefined },
      containers: { c: { state: 'running' } } as unknown as View['containers'],
    },
    'w',
    { powered: false },
  );
  expect(withoutLeader(before)).toBeUndefined();
  expect(withoutLeader(view)).toEqual({ reachable: 1, all: 2 });
  expect(hostRows(view, t).map(({ manager }) => manager?.word)).toEqual(['Reachable', 'Unreachable', undefined]);
  expect(words(view, 'm')).toEqual(['1 web.1 Running new', '2 web.2 Exited pending']);
  expect(words(view, 'w')).toEqual(['3 web.3 no report new']);
});
