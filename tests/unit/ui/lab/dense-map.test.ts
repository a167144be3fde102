import { expect, test } from 'vitest';
import {
  applyFilter,
  errorsOf,
  serviceRows,
  stateCounts,
  type MapFilter,
} from '../../../../src/ui/lab/map/dense/dense-map.ts';
import { atQuorumLimit, hostRows } from '../../../../src/ui/lab/map/model/hosts.ts';
import { failingTasks } from '../../../../src/ui/lab/map/dense/problems.ts';
import { groupWaiting, withoutNode } from '../../../../src/ui/lab/map/model/tasks.ts';
import { common as en } from '../../../../src/ui/words/en/index.ts';
import { node, service, task, viewOf } from '../view.ts';

const failed = { state: 'failed', desiredState: 'shutdown' } as const;
const view = viewOf({
  nodes: [node('n1', 'm', { reachability: 'reachable' }), node('n2', 'w', { availability: 'pause' })],
  services: [
    service('s-web', 'web', { desired: 2 }),
    service('s-big', 'big', { desired: 1 }),
    service('s-bad', 'bad', { desired: 1 }),
  ],
  tasks: [
    task('web1', 'web', 1, 'n1'),
    task('web2', 'web', 2, 'n2'),
    task('big1', 'big', 1, '', { state: 'pending' }),
    task('second', 'bad', 1, 'n1', { ...failed, error: 'exit 2', createdAt: 2 }),
    task('first', 'bad', 1, 'n2', { ...failed, error: 'exit 1', createdAt: 1 }),
    task('bad1', 'bad', 1, 'n2', { state: 'ready', createdAt: 3 }),
  ],
});
const hosts = hostRows(view, en);
const failing = failingTasks(hosts);

test('services that fail come first, then those that lack tasks', () => {
  expect(serviceRows([view], hosts, failing)).toMatchObject([
    { name: 'bad', have: 0, want: 1, failing: 1 },
    { name: 'big', have: 0, want: 1, failing: 0 },
    { name: 'web', have: 2, want: 2, failing: 0 },
  ]);
});

test('a task that waits to be restarted counts as failed, with the latest error of its slot', () => {
  const counts = stateCounts(hosts, withoutNode(view, en), failing);
  expect(counts.map(({ word, n }) => `${word} ${n}`)).toEqual(['Running 2', 'Failed 1', 'Pending 1', 'Pause 1']);
  expect([...errorsOf(hosts, failing)]).toEqual([['bad1', 'exit 2']]);
});

test.each<[Partial<MapFilter>, string[], string[]]>([
  [{}, ['m', 'w', 'spare'], ['web1', 'web2', 'bad1']],
  [{ text: ' WEB.2 ' }, ['w'], ['web2']],
  [{ text: 'spa' }, ['spare'], []],
  [{ serviceId: 's-web' }, ['m', 'w', 'spare'], ['web1', 'web2']],
  [{ onlyProblems: true }, ['w'], ['bad1']],
  [{ onlyProblems: true, text: 'web' }, [], []],
])('the filter %j leaves the hosts %j and the tasks %j', (filter, names, ids) => {
  const left = applyFilter(hosts, { text: '', serviceId: undefined, onlyProblems: false, ...filter }, failing);
  expect([left.hosts.map(({ name }) => name), [...left.tasks]]).toEqual([names, ids]);
});

test('many waiting tasks are listed by service', () => {
  const waiting = (desired: number): string[] =>
    groupWaiting(withoutNode(viewOf({ services: [service('s-web', 'web', { desired })] }), en)).map(({ name }) => name);
  expect(waiting(2)).toEqual(['web.1', 'web.2']);
  expect(waiting(40)).toEqual(['web ×40']);
});

test.each([
  [3, 2, true],
  [5, 3, true],
  [4, 3, true],
  [5, 4, false],
  [3, 3, false],
  [1, 1, false],
])('of %i managers, %i reachable ones are the least for a quorum after a loss: %s', (all, reachable, expected) => {
  const nodes = Array.from({ length: all }, (_, i) =>
    node(`n${i + 1}`, `m${i}`, { role: 'manager', reachability: i < reachable ? 'reachable' : 'unreachable' }),
  );
  expect(atQuorumLimit(viewOf({ nodes }))).toEqual(expected ? { reachable, all } : undefined);
});
