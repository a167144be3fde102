import { describe, expect, it } from 'vitest';
import type { RequestView, ServiceView, View } from '../../../../src/lab/index.ts';
import type { Predicate } from '../../../../src/lessons/index.ts';
import { checkOf } from '../../../support/checks.ts';
import { service, view } from '../views.ts';

const second = 1_000_000;
type Update = NonNullable<ServiceView['update']>;

const status = (state: Update['state'], from: number, to?: number, message = ''): Update => ({
  state,
  message,
  startedAt: from * second,
  completedAt: to === undefined ? undefined : to * second,
});

/** A request that was answered at this second. */
const request = (id: number, code = 200): RequestView => ({
  id,
  at: id * second,
  from: 'swarm-worker1',
  to: 'swarm-manager',
  port: 80,
  outcome: 'answered',
  status: code,
  answer: '',
  taskId: undefined,
  containerId: undefined,
  hops: [],
});

const at = (seconds: number, update?: Update, ...requests: RequestView[]): View =>
  view({ seconds, requests, services: [service('web', { update, ports: [{ PublishedPort: 80, TargetPort: 80 }] })] });

/** What the check says after these views, the first of which begins the step. */
function after(check: Predicate, start: View, ...views: View[]): string | undefined {
  const judge = check.begin(start);
  const verdict = [start, ...views].map((now) => judge({ now, answers: new Map() })).at(-1);
  return verdict?.met ? 'met' : verdict?.message?.en;
}

const done = status('completed', 10, 20);

describe('released', () => {
  const check = checkOf('{ service: web, zero-downtime: true, grace-period: 5s, proxy: web }');

  it('waits for the end of the update, and some seconds more', () => {
    expect(after(check, at(0), at(15, status('updating', 10), request(12)))).toMatch(/hasn't finished/);
    expect(after(check, at(0), at(15, status('paused', 10), request(12)))).toMatch(/hasn't finished/);
    expect(after(check, at(0), at(22, done, request(12)))).toMatch(/3 more seconds/);
    expect(after(check, at(0), at(25, done, request(12)))).toBe('met');
  });

  it('counts failures from the start of the update to the end of those seconds', () => {
    expect(after(check, at(0), at(30, done, request(9, 502), request(12), request(26, 502)))).toBe('met');
    expect(after(check, at(0), at(30, done, request(12), request(24, 502)))).toMatch(/^1 request failed/);
  });

  it('needs an update within the step, and an answer since its start', () => {
    expect(after(check, at(21, done), at(30, done, request(22)))).toMatch(/hasn't been updated/);
    expect(after(check, at(0), at(30, done, request(5)))).toMatch(/^No request/);
  });

  it('starts a new count with a new update, but not with another change or a rollback', () => {
    const failed = [at(0), at(20, done, request(12, 502))] as const;
    expect(after(check, ...failed, at(50, status('completed', 30, 40), request(35)))).toBe('met');
    expect(after(check, ...failed, at(50, undefined, request(35)))).toMatch(/^1 request failed/);
    const back = status('rollback_completed', 30, 40);
    const byHand = at(30, status('rollback_started', 30, undefined, 'manually requested rollback'));
    expect(after(check, ...failed, byHand, at(40, back, request(35)), at(50, back))).toMatch(/^1 request failed/);
  });
});

it('underLoad needs an answer between the start and the end of the update', () => {
  expect(
    after(
      checkOf('{ service: web, updated-under-load: true, proxy: web }'),
      at(0),
      at(30, done, request(5), request(25)),
    ),
  ).toMatch(/^No request/);
  expect(
    after(checkOf('{ service: web, updated-under-load: true, proxy: web }'), at(0), at(30, done, request(15))),
  ).toBe('met');
});
