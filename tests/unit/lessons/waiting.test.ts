import { describe, expect, it } from 'vitest';
import { unsettled } from '../../../src/lab/view/settling.ts';
import type { HostView, View } from '../../../src/lab/index.ts';
import { node, service, task, view } from './views.ts';

const withHost = (now: View, name: string, more: Partial<HostView>): View => ({
  ...now,
  hosts: { ...now.hosts, [name]: { ...now.hosts[name]!, ...more } },
});
const updating = { state: 'updating', message: '', startedAt: 0, completedAt: undefined } as const;
const worker = 'swarm-worker1';
const unknown = view({ nodes: [node('swarm-manager'), node(worker, { state: 'unknown' })] });
const leftSwarm = { ...unknown.hosts[worker]!.swarm, nodeId: '' };
const down = view({ nodes: [node('swarm-manager'), node(worker, { state: 'down' })] });

describe('whether the swarm will change without input', () => {
  it.each<[string, boolean, View]>([
    ['a swarm at rest', false, view({ services: [service('web')], tasks: [task('web', 1, worker)] })],
    ['an update', true, view({ services: [service('web', { update: updating })] })],
    ['a paused update', false, view({ services: [service('web', { update: { ...updating, state: 'paused' } })] })],
    ['a restart delay', true, view({ tasks: [task('web', 1, worker, { state: 'ready', desiredState: 'ready' })] })],
    ['a task that no node takes', false, view({ tasks: [task('web', 1, '', { state: 'pending' })] })],
    ['a task being stopped', true, view({ tasks: [task('web', 1, worker, { desiredState: 'shutdown' })] })],
    ['a node without power, still Ready', true, withHost(view(), worker, { powered: false })],
    ['a node cut off, still Ready', true, withHost(view(), worker, { cutFrom: ['swarm-manager'] })],
    ['a node that is Down for good', false, withHost(down, worker, { powered: false })],
    ['a node that comes back', true, down],
    ['a lost node after an election', true, withHost(unknown, worker, { powered: false })],
    ['a lost node that had left, after an election', true, withHost(unknown, worker, { swarm: leftSwarm })],
  ])('%s: %s', (_, expected, now) => expect(unsettled(now)).toBe(expected));
});
