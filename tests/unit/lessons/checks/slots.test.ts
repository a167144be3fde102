import { describe, expect, it } from 'vitest';
import { both, slotsOn, type Predicate } from '../../../../src/lessons/index.ts';
import { checkOf } from '../../../support/checks.ts';
import type { ContainerView, View } from '../../../../src/lab/index.ts';
import { service, task, view } from '../views.ts';

const crash = 'demo/web:2.0-crash';
/** True if the predicate holds, otherwise its message. */
const evaluate = (predicate: Predicate, now: View) => {
  const verdict = predicate.begin(now)({ now, answers: new Map() });
  return verdict.met || verdict.message?.ko;
};

const old = { image: 'demo/web:1.0@sha256:0', desiredState: 'shutdown', state: 'shutdown' } as const;
const services = [service('web', { desired: 2 })];
const half = view({
  services,
  tasks: [
    task('web', 1, 'swarm-manager', { ...old, createdAt: 1 }),
    task('web', 1, 'swarm-worker1', {
      image: `${crash}@sha256:0`,
      createdAt: 2,
      state: 'failed',
      desiredState: 'shutdown',
    }),
    task('web', 2, 'swarm-worker2', { image: 'demo/web:1.0', createdAt: 1 }),
  ],
});

describe('checks on slots, tasks and containers', () => {
  it('use the newest task of each slot', () => {
    expect(slotsOn(half, 'web', crash)).toBe(1);
    expect(slotsOn(half, 'web', 'demo/web:1.0')).toBe(1);
    expect(evaluate(checkOf(`{ tasks: web, image: ${crash}, slots: 1 }`), half)).toBe(true);
    expect(evaluate(checkOf(`{ tasks: web, image: ${crash}, slots: 2 }`), half)).toBe(
      '`web`의 슬롯 1개가 `demo/web:2.0-crash` 이미지를 써요. 2개여야 해요.',
    );
  });

  it('count the tasks that run and are supposed to', () => {
    expect(evaluate(checkOf("{ tasks: web, running: '< 2' }"), half)).toBe(true);
    expect(evaluate(checkOf("{ tasks: web, running: '>= 2' }"), half)).toBe(
      '`web`의 태스크 2개 중 1개가 실행 중이에요.',
    );
  });

  it('call a service quiet when none of its tasks runs or will start', () => {
    expect(evaluate(checkOf('{ tasks: web, stopped: true }'), view())).toBe('`web` 서비스가 없어요.');
    expect(evaluate(checkOf('{ tasks: web, stopped: true }'), half)).toBe('`web`에 아직 끝나지 않은 태스크가 있어요.');
    expect(
      evaluate(
        checkOf('{ tasks: web, stopped: true }'),
        view({ services, tasks: [task('web', 1, 'swarm-manager', old)] }),
      ),
    ).toBe(true);
    const waits = task('web', 1, 'swarm-manager', { state: 'ready', desiredState: 'ready' });
    expect(evaluate(checkOf('{ tasks: web, stopped: true }'), view({ services, tasks: [waits] }))).not.toBe(true);
  });

  it('count containers that the swarm has given up', () => {
    const lost = task('web', 1, 'swarm-worker2', { desiredState: 'shutdown' });
    const container: ContainerView = {
      id: 'c',
      name: 'web.1.x',
      host: 'swarm-worker2',
      image: 'nginx',
      state: 'running',
      health: undefined,
      exitCode: undefined,
      taskId: lost.id,
      mounts: [],
      networks: {},
    };
    const now = { ...view({ services, tasks: [lost] }), containers: { c: container } };
    expect(evaluate(checkOf('{ tasks: web, node: swarm-worker2, containers: 1 }'), now)).toBe(true);
    expect(evaluate(checkOf('{ tasks: web, node: swarm-worker1, containers: 1 }'), now)).toBe(
      '`swarm-worker1`에서 실행 중인 `web` 컨테이너가 0개예요. 1개여야 해요.',
    );
  });

  it('can require two conditions at the same time, and name the missing one', () => {
    const two = both(checkOf('{ service: web }'), checkOf('{ tasks: web, running: 1 }'));
    expect(two.name).toBe('service.exists(web,true)&tasks.running(web,=,1)');
    expect(evaluate(two, half)).toBe(true);
    expect(evaluate(two, view())).toBe('`web` 서비스가 없어요.');
  });
});
