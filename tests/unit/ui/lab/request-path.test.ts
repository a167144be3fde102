import { expect, test } from 'vitest';
import {
  answeredBy,
  isOutdated,
  pathOf,
  RequestFilter,
  wiresAt,
  wiresOf,
} from '../../../../src/ui/lab/map/model/request-path.ts';
import { sourceOf } from '../../../../src/ui/lab/browser/browser-page.ts';
import type { ContainerView, RequestView, View } from '../../../../src/lab/index.ts';
import { service, task, viewOf } from '../view.ts';

const container = { id: 'c1', name: 'web.1.t1', host: 'w', taskId: 't1' } as ContainerView;
const view: View = {
  ...viewOf({ services: [service('s-web', 'web')], tasks: [task('t1', 'web', 1, 'n2')] }),
  containers: { c1: container, c2: { ...container, id: 'c2', name: 'client', host: 'm', taskId: undefined } },
};
const request = (more: Partial<RequestView>): RequestView => ({
  id: 0,
  at: 0,
  from: 'browser',
  to: '192.168.99.101',
  port: 80,
  outcome: 'answered',
  status: 200,
  answer: undefined,
  taskId: 't1',
  containerId: 'c1',
  hops: ['browser', 'm', '10.0.0.3', 'w', '10.0.0.7'],
  ...more,
});
const words = (of: RequestView): string[] =>
  pathOf(view, of).map(({ kind, name, host }) => `${kind} ${name} ${host ?? ''}`);

test('a request through the routing mesh passes a node and its load balancer on its way to a task', () => {
  expect(words(request({}))).toEqual([
    'client browser ',
    'host m m',
    'balancer 10.0.0.3 m',
    'host w w',
    'container web.1 w',
  ]);
  expect(answeredBy(view, request({}))).toEqual({ name: 'web.1', host: 'w' });
  expect(wiresOf(pathOf(view, request({})), ['m', 'w', 'spare'])).toEqual([
    { from: -1, to: 0, overlay: false, stop: 2 },
    { from: 0, to: 1, overlay: true, stop: 4 },
  ]);
});

test('a request from a container begins at the host of the container', () => {
  const path = request({ from: 'c2', hops: ['c2', '10.0.1.2', 'w', '10.0.1.5'] });
  expect(words(path)).toEqual(['container client m', 'balancer 10.0.1.2 m', 'host w w', 'container web.1 w']);
});

test('a request without an answer ends where it was lost', () => {
  const lost = request({ outcome: 'timed out', taskId: undefined, containerId: undefined, hops: ['browser', 'm'] });
  expect(words(lost)).toEqual(['client browser ', 'host m m']);
  expect(answeredBy(view, lost)).toBeUndefined();
});

test('a page loads nothing from outside, and plain text is not read as HTML', () => {
  expect(sourceOf({ contentType: 'text/html', body: '<h1>a</h1>' })).toMatch(/default-src 'none'.*<h1>a<\/h1>$/);
  expect(sourceOf({ contentType: 'text/plain', body: '<b>&' })).toContain('&lt;b>&amp;');
});

test('each host draws the parts of the wires beside its cable', () => {
  const wires = [
    { from: -1, to: 0, overlay: false, stop: 2 },
    { from: 0, to: 2, overlay: true, stop: 4 },
  ];
  const stops = [0, 1, 2, 3].map((place) => Object.values(wiresAt(wires, place)).map((wire) => wire?.stop));
  expect(stops).toEqual([
    [2, 4],
    [4, 4],
    [4, undefined],
    [undefined, undefined],
  ]);
});

test('a path is outdated once the task that answered has ended', () => {
  const now = viewOf({ tasks: [task('up', 'web', 1, 'n1'), task('over', 'web', 2, 'n1', { state: 'shutdown' })] });
  const outdated = ['up', 'over', 'gone', undefined].map((taskId) => isOutdated(now, request({ taskId })));
  expect(outdated).toEqual([false, true, true, false]);
});

test("an app's own polling is drawn once after each action, and the learner's requests always", () => {
  const filter = new RequestFilter();
  const twice = (from: string, now = view): boolean[] => [1, 2].map(() => filter.accepts(now, request({ from })));
  expect(twice('container')).toEqual([false, false]);
  filter.noteAction();
  expect(twice('container')).toEqual([true, false]);
  expect([...twice('browser'), ...twice('m')]).not.toContain(false);
  const terminals = { 'tab:m': { host: 'm', running: 'docker exec', idle: false } };
  expect(twice('container', { ...view, terminals })).toEqual([true, true]);
  const inUse = { ...view, terminals, traffic: { since: 0, periods: [] } };
  expect([...twice('container', inUse), ...twice('m', inUse)]).toEqual([false, false, true, true]);
});
