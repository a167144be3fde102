import { describe, expect, it } from 'vitest';
import { checkOf } from '../../../support/checks.ts';
import type { Predicate } from '../../../../src/lessons/index.ts';
import type { View } from '../../../../src/lab/index.ts';
import { node, service, task, view } from '../views.ts';

const verdict = (predicate: Predicate, now: View, start = now) => predicate.begin(start)({ now, answers: new Map() });
const en = (...of: Parameters<typeof verdict>) => verdict(...of).message?.en;

const manager = node('swarm-manager');
const worker = node('swarm-worker1');

describe('checks on members of the swarm', () => {
  const twice = view({ nodes: [manager, { ...worker, id: 'old', state: 'down' }, worker] });

  it('count the rows of a host in the list of nodes', () => {
    expect(en(checkOf('{ node: swarm-worker1, listed: 1 }'), twice)).toBe(
      'The node list has 2 rows for `swarm-worker1`, but it should have 1.',
    );
    expect(verdict(checkOf('{ node: swarm-worker1, listed: 1 }'), view()).met).toBe(true);
  });

  it('recognise a host that joined again by its new node ID, once it is Ready', () => {
    const before = view({ nodes: [manager, { ...worker, id: 'old' }] });
    expect(
      verdict(checkOf('{ node: swarm-worker1, rejoined: true }'), view({ nodes: [manager, worker] }), before).met,
    ).toBe(true);
    expect(en(checkOf('{ node: swarm-worker1, rejoined: true }'), before)).toBe(
      "`swarm-worker1` hasn't joined as a new node yet.",
    );
    const down = view({ nodes: [manager, { ...worker, state: 'down' }] });
    expect(verdict(checkOf('{ node: swarm-worker1, rejoined: true }'), down, before).met).toBe(false);
  });

  it('distinguish another leader from the same one and from none', () => {
    const second = node('swarm-manager2');
    expect(verdict(checkOf('{ node: swarm-manager, leader: false }'), view({ nodes: [second, manager] })).met).toBe(
      true,
    );
    expect(en(checkOf('{ node: swarm-manager, leader: false }'), view({ nodes: [manager, second] }))).toBe(
      '`swarm-manager` is still the leader.',
    );
    expect(en(checkOf('{ node: swarm-manager, leader: false }'), view({ nodes: [] }))).toBe(
      'The swarm has no leader right now.',
    );
  });

  it('recognise a locked engine', () => {
    const now = view({ nodes: [manager] });
    const host = now.hosts['swarm-manager'];
    if (!host) throw new Error('no host');
    const waiting = {
      ...now,
      hosts: { 'swarm-manager': { ...host, swarm: { ...host.swarm, state: 'locked' as const } } },
    };
    expect(verdict(checkOf('{ host: swarm-manager, engine: locked }'), waiting).met).toBe(true);
    expect(en(checkOf('{ host: swarm-manager, engine: locked }'), now)).toBe("`swarm-manager` isn't locked.");
  });

  it('count the reachable managers', () => {
    const silent = view({ nodes: [manager, node('swarm-manager2', { reachability: 'unreachable' })] });
    expect(verdict(checkOf('{ swarm: { managers: 1 } }'), silent).met).toBe(true);
    expect(en(checkOf("{ swarm: { managers: '>= 2' } }"), silent)).toBe(
      '1 of 2 managers is reachable, but you need at least 2.',
    );
  });

  it('call a node idle when it has no task, not even one that is being prepared', () => {
    const coming = task('web', 1, 'swarm-worker1', { state: 'preparing' });
    const gone = task('web', 2, 'swarm-worker1', { state: 'shutdown', desiredState: 'shutdown' });
    expect(en(checkOf('{ node: swarm-worker1, idle: true }'), view({ tasks: [coming, gone] }))).toBe(
      '`swarm-worker1` still has 1 task.',
    );
    expect(verdict(checkOf('{ node: swarm-worker1, idle: true }'), view({ tasks: [gone] })).met).toBe(true);
  });
});

describe('checks on jobs, pending tasks and specs', () => {
  it('count the tasks of a job that run at the same time', () => {
    const running = [1, 2, 3].map((slot) => task('batch', slot, 'swarm-manager', { desiredState: 'complete' }));
    const now = view({ services: [service('batch')], tasks: running });
    expect(verdict(checkOf("{ tasks: batch, concurrent: '> 2' }"), now).met).toBe(true);
    expect(verdict(checkOf("{ tasks: batch, concurrent: '<= 2' }"), now).met).toBe(false);
  });

  it('recognise a job that was run again', () => {
    const ran = (jobIteration: number) => view({ services: [service('migrate', { jobIteration })] });
    expect(en(checkOf("{ service: migrate, reruns: '>= 1' }"), ran(0))).toBe("`migrate` hasn't been rerun yet.");
    expect(verdict(checkOf("{ service: migrate, reruns: '>= 1' }"), ran(1)).met).toBe(true);
  });

  it('call a task pending only after the scheduler found no node', () => {
    const waits = (error: string) =>
      view({ services: [service('cache')], tasks: [task('cache', 1, '', { state: 'pending', error })] });
    expect(
      verdict(checkOf('{ tasks: cache, pending: true }'), waits('no suitable node (insufficient resources on 3 nodes)'))
        .met,
    ).toBe(true);
    expect(en(checkOf('{ tasks: cache, pending: true }'), waits(''))).toBe('No `cache` task is `Pending`.');
  });

  it('do not order a field that is not set before or after a number', () => {
    const now = view({ services: [service('mem')] });
    expect(verdict(checkOf("{ service: mem, limit-memory: '> 0' }"), now).met).toBe(false);
    expect(verdict(checkOf("{ service: mem, limit-memory: '< 1' }"), now).met).toBe(false);
    expect(verdict(checkOf("{ service: mem, limit-memory: '!= 1' }"), now).met).toBe(true);
  });
});
