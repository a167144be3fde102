import { expect, test } from 'vitest';
import { answeredBy, pathOf } from '../../../../src/ui/lab/browser/request-path.ts';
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

test('a container that has been removed since is still where the request ended', () => {
  const answered = request({
    containerId: '0123456789abcdef',
    taskId: undefined,
    hops: ['browser', 'm', '172.17.0.2'],
  });
  expect(words(answered).at(-1)).toBe('container 0123456789ab m');
});
