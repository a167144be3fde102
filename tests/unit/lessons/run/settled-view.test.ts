import { describe, expect, it } from 'vitest';
import { ask, createTracker, lasting, never, type Predicate, type Step } from '../../../../src/lessons/index.ts';
import { checkOf } from '../../../support/checks.ts';
import { later, settledView } from '../../../../src/lessons/run/settled-view.ts';
import type { View } from '../../../../src/lab/index.ts';
import { node, service, task, view } from '../views.ts';

const worker = 'swarm-worker1';
const text = (word: string) => ({ ko: word, en: word });
const question = { question: text('?'), options: { a: text('a') }, answer: 'a', reason: text('so') };
const starting = { state: 'preparing', upToDate: true } as const;
const updating = { state: 'updating', message: '', startedAt: 0, completedAt: undefined } as const;

function canOnlyWait(check: Predicate, now: View): boolean {
  const step: Step = { id: 's', title: text('s'), goal: text('s'), hint: text('s'), checks: [check], solution: [] };
  const tracker = createTracker(step, now);
  const settled = settledView(now);
  return tracker.wouldHold([settled, later(settled)]);
}

describe('whether waiting can meet a goal', () => {
  it("can't undo what must never happen", () => {
    const checks = [never(checkOf('{ service: web }'))];
    const step: Step = { id: 's', title: text('s'), goal: text('s'), hint: text('s'), checks, solution: [] };
    const tracker = createTracker(step, view({}));
    tracker.update(view({ services: [service('web')] }));
    tracker.update(view({}));
    expect(tracker.wouldHold([view({})])).toBe(false);
  });

  const web = [service('web', { desired: 2 })];
  const begun = [task('web', 1, worker, starting), task('web', 2, 'swarm-manager')];
  const newer = service('web', { update: updating });
  newer.spec.TaskTemplate.ContainerSpec!.Image = 'nginx:1.25';
  const unplugged = view({ services: web, tasks: begun });
  const lost: View = {
    ...unplugged,
    hosts: { ...unplugged.hosts, [worker]: { ...unplugged.hosts[worker]!, powered: false } },
  };
  const unknown = Object.fromEntries(
    Object.entries(lost.swarm!.nodes).map(([id, each]) => [
      id,
      each.hostname === worker ? { ...each, state: 'unknown' as const } : each,
    ]),
  );
  const rejected = task('web', 1, worker, { state: 'rejected', desiredState: 'shutdown', createdAt: 1 });

  it.each<[string, boolean, Predicate, View]>([
    ['a task that starts', true, checkOf('{ service: web, running: 2 }'), view({ services: web, tasks: begun })],
    [
      'a task that starts, and must stay',
      true,
      lasting(checkOf('{ service: web, running: all }'), 30),
      view({ services: web, tasks: begun }),
    ],
    ['too few replicas', false, checkOf('{ service: web, running: 3 }'), view({ services: web, tasks: begun })],
    ['another service', false, checkOf('{ service: api }'), view({ services: web, tasks: begun })],
    ['a question', false, ask('q', question), view({ services: web, tasks: begun })],
    [
      'an update',
      true,
      checkOf('{ service: web, image: nginx:1.25 }'),
      view({ services: [newer], tasks: [task('web', 1, worker, { upToDate: false })] }),
    ],
    ['a lost node', true, checkOf('{ service: web, running: 2 }'), lost],
    [
      'a lost node after an election',
      true,
      checkOf('{ service: web, running: 2 }'),
      { ...lost, swarm: { ...lost.swarm!, nodes: unknown } },
    ],
    [
      'an image that does not exist',
      false,
      checkOf('{ service: web, running: 2 }'),
      view({ services: web, tasks: [...begun, { ...rejected, id: 'old' }] }),
    ],
    [
      'an update that a failed task has paused',
      false,
      checkOf('{ service: web, running: 2 }'),
      view({
        services: [service('web', { desired: 2, update: { ...updating, state: 'paused' } })],
        tasks: [...begun, { ...rejected, id: 'old', state: 'failed' }],
      }),
    ],
    [
      'a node that nobody starts',
      false,
      checkOf('{ service: web, running: 2 }'),
      view({ services: web, tasks: [begun[1]!], nodes: [node('swarm-manager')] }),
    ],
  ])('%s: %s', (_, expected, check, now) => expect(canOnlyWait(check, now)).toBe(expected));
});
