import { describe, expect, it } from 'vitest';
import { never, seen, type Predicate, type Judgement } from '../../../../src/lessons/index.ts';
import { checkOf } from '../../../support/checks.ts';
import type { ContainerView, RequestView, View } from '../../../../src/lab/index.ts';
import { node, service, task, view } from '../views.ts';

const hosts = ['swarm-manager', 'swarm-worker1', 'swarm-worker2'];
const tasksOn = (name: string, on: readonly string[]) => on.map((host, i) => task(name, i + 1, host));

/** The result for the last of these views; the first is that of the step's beginning. */
function judge(predicate: Predicate, ...views: View[]): Judgement {
  const [start = view()] = views;
  const judgeNow = predicate.begin(start);
  return views.map((now) => judgeNow({ now, answers: new Map() })).at(-1) ?? { met: false };
}

const ko = (verdict: Judgement): string | undefined => verdict.message?.ko;
const en = (verdict: Judgement): string | undefined => verdict.message?.en;

describe('existence and mode', () => {
  it('reports a missing service', () => {
    expect(ko(judge(checkOf('{ service: myweb }'), view()))).toBe('`myweb` 서비스가 없어요.');
    expect(en(judge(checkOf('{ service: myweb, running: 2 }'), view()))).toBe("There's no service named `myweb`.");
    expect(judge(checkOf('{ service: myweb, exists: false }'), view()).met).toBe(true);
  });

  it('reports a service that still exists', () => {
    expect(ko(judge(checkOf('{ service: redis, exists: false }'), view({ services: [service('redis')] })))).toBe(
      '`redis` 서비스가 아직 있어요.',
    );
  });

  it('reports the present mode', () => {
    const now = view({ services: [service('myweb', { mode: 'global' })] });
    expect(judge(checkOf('{ service: myweb, mode: global }'), now).met).toBe(true);
    expect(ko(judge(checkOf('{ service: myweb, mode: replicated }'), now))).toBe(
      '`myweb`은 `global` 모드예요. `replicated` 모드여야 해요.',
    );
  });
});

describe('conv', () => {
  const services = [service('myweb', { desired: 2 })];

  it('holds when all desired tasks run', () => {
    expect(
      judge(checkOf('{ service: myweb, running: 2 }'), view({ services, tasks: tasksOn('myweb', hosts.slice(0, 2)) }))
        .met,
    ).toBe(true);
  });

  it('counts the running tasks', () => {
    const tasks = [task('myweb', 1, 'swarm-manager'), task('myweb', 2, 'swarm-worker1', { state: 'preparing' })];
    const verdict = judge(checkOf('{ service: myweb, running: 2 }'), view({ services, tasks }));
    expect(ko(verdict)).toBe('`myweb`의 태스크 2개 중 1개가 실행 중이에요.');
    expect(en(verdict)).toBe('1 of 2 `myweb` tasks is running.');
  });

  it('says so when tasks run that still have the earlier settings', () => {
    const tasks = [task('myweb', 1, 'swarm-manager'), task('myweb', 2, 'swarm-worker1', { upToDate: false })];
    const verdict = judge(checkOf('{ service: myweb, running: 2 }'), view({ services, tasks }));
    expect(ko(verdict)).toBe('`myweb`의 태스크 2개 중 1개가 새 설정으로 실행 중이에요.');
    expect(en(verdict)).toBe('1 of 2 `myweb` tasks runs with the new settings.');
  });

  it('does not count tasks of an earlier spec, on a node that is down, or being stopped', () => {
    const nodes = [node('swarm-manager'), node('swarm-worker1', { state: 'down' })];
    const ways: ReturnType<typeof task>[] = [
      task('myweb', 2, 'swarm-manager', { upToDate: false }),
      task('myweb', 2, 'swarm-worker1'),
      task('myweb', 2, 'swarm-manager', { desiredState: 'shutdown' }),
    ];
    for (const other of ways)
      expect(
        judge(
          checkOf('{ service: myweb, running: 2 }'),
          view({ nodes, services, tasks: [task('myweb', 1, 'swarm-manager'), other] }),
        ).met,
      ).toBe(false);
  });

  it('reports a service with another number of tasks', () => {
    const now = view({ services: [service('myweb', { desired: 5 })], tasks: tasksOn('myweb', hosts) });
    expect(ko(judge(checkOf('{ service: myweb, running: 2 }'), now))).toBe(
      '`myweb`의 태스크가 5개로 설정돼 있어요. 2개여야 해요.',
    );
  });

  it('does not hold during an update', () => {
    const update = { state: 'updating', message: '', startedAt: 0, completedAt: undefined } as const;
    const now = view({ services: [service('myweb', { update })], tasks: tasksOn('myweb', ['swarm-manager']) });
    expect(ko(judge(checkOf('{ service: myweb, running: 1 }'), now))).toBe(
      '`myweb`의 업데이트가 아직 끝나지 않았어요.',
    );
    expect(judge(checkOf('{ service: myweb, update: updating }'), now).met).toBe(true);
  });
});

describe('spec, image and ports', () => {
  const web = service('web', {
    ports: [{ Protocol: 'tcp', TargetPort: 80, PublishedPort: 8080, PublishMode: 'ingress' }],
  });

  it('compares images by tag, whatever the digest', () => {
    const now = view({ services: [web], tasks: [task('web', 1, 'swarm-manager', { image: 'nginx:1.25@sha256:00' })] });
    expect(judge(checkOf('{ service: web, image: nginx:1.25 }'), now).met).toBe(true);
    expect(ko(judge(checkOf('{ service: web, image: nginx }'), now))).toBe(
      '`web`의 이미지가 아직 `nginx`가 아니라 `nginx:1.25`예요.',
    );
  });

  it("counts the tasks that run an image against the service's replicas", () => {
    const onImages = (...images: string[]) => {
      const tasks = images.map((image, i) => task('web', i + 1, 'swarm-manager', { image }));
      return en(
        judge(checkOf('{ service: web, image: web:2 }'), view({ services: [service('web', { desired: 3 })], tasks })),
      );
    };
    expect(onImages()).toBe('0 of 3 `web` tasks are running.');
    expect(onImages('web:1', 'web:1', 'web:1')).toBe('`web` still runs `web:1`, not `web:2`.');
    expect(onImages('web:2', 'web:1', 'web:1')).toBe('1 of 3 `web` tasks runs `web:2`.');
    expect(onImages('web:2', 'web:2', 'web:1')).toBe('2 of 3 `web` tasks run `web:2`.');
    expect(onImages('web:2', 'web:2', 'web:2', 'web:1')).toBe('1 `web` task still runs `web:1`.');
  });

  it('reports the published ports', () => {
    expect(judge(checkOf("{ service: web, publish: '8080:80' }"), view({ services: [web] })).met).toBe(true);
    expect(ko(judge(checkOf("{ service: web, publish: '80:80' }"), view({ services: [web] })))).toBe(
      '`web`의 포트가 `8080:80`으로 공개돼 있어요. `80:80`이어야 해요.',
    );
    const more = service('web', { ports: [...web.ports, { PublishedPort: 30000, TargetPort: 8080 }] });
    expect(ko(judge(checkOf("{ service: web, publish: '8080:80' }"), view({ services: [more] })))).toBe(
      '`web`이 아직 `30000:8080` 포트를 공개하고 있어요.',
    );
    expect(
      judge(checkOf("{ service: web, publish: '8080:80', publish-mode: host }"), view({ services: [web] })).met,
    ).toBe(false);
  });

  it('knows the defaults of fields, and shows durations in the format of the flags', () => {
    const now = view({ services: [web] });
    expect(judge(checkOf('{ service: web, update-order: stop-first }'), now).met).toBe(true);
    expect(en(judge(checkOf("{ service: web, restart-delay: '15000ms' }"), now))).toBe(
      "`web`'s restart delay is `5s`, but it should be `15s`.",
    );
    expect(ko(judge(checkOf('{ service: web, env: A=1 }'), now))).toBe('`web`에 아직 `A=1` 환경 변수가 없어요.');
  });
});

describe('placement', () => {
  const services = [service('web', { desired: 4 })];
  const tasks = tasksOn('web', ['swarm-manager', 'swarm-manager', 'swarm-manager', 'swarm-worker1']);
  const now = view({ services, tasks });

  it('counts tasks per node', () => {
    expect(judge(checkOf('{ tasks: web, node: swarm-manager, running: 3 }'), now).met).toBe(true);
    expect(ko(judge(checkOf('{ tasks: web, per-active-node: 1 }'), now))).toBe(
      '`swarm-worker2`에서 실행 중인 `web` 태스크가 없어요.',
    );
    expect(judge(checkOf('{ tasks: web, balanced: true }'), now).met).toBe(false);
  });

  it('ignores drained nodes', () => {
    const nodes = [node('swarm-manager'), node('swarm-worker1', { availability: 'drain' })];
    expect(
      judge(
        checkOf('{ tasks: web, per-active-node: 1 }'),
        view({ nodes, services, tasks: tasksOn('web', ['swarm-manager']) }),
      ).met,
    ).toBe(true);
  });
});

describe('nodes', () => {
  it('checks state, role and number', () => {
    const nodes = [node('swarm-manager'), node('swarm-worker1', { state: 'down' })];
    expect(ko(judge(checkOf('{ node: swarm-worker1, status: ready }'), view({ nodes })))).toBe(
      '노드 목록에서 `swarm-worker1`은 아직 `Ready`가 아니라 `Down`이에요.',
    );
    expect(ko(judge(checkOf('{ swarm: { ready: 2 } }'), view({ nodes })))).toBe(
      '`Ready`인 노드가 1대예요. 2대여야 해요.',
    );
    expect(ko(judge(checkOf('{ node: swarm-worker3, role: worker }'), view({ nodes })))).toBe(
      '`swarm-worker3`이 아직 스웜에 참가하지 않았어요.',
    );
    expect(judge(checkOf('{ node: swarm-manager, role: manager }'), view({ nodes })).met).toBe(true);
  });

  it('detects a changed token', () => {
    expect(
      judge(checkOf('{ swarm: { changed: worker-token } }'), view(), view({ workerToken: 'SWMTKN-1-c-x' })).met,
    ).toBe(true);
    expect(judge(checkOf('{ swarm: { changed: worker-token } }'), view(), view()).met).toBe(false);
  });
});

describe('checks that remember earlier states', () => {
  const none = view({ services: [service('web', { desired: 0 })] });
  const one = view({ services: [service('web', { desired: 1 })], tasks: tasksOn('web', ['swarm-manager']) });
  const what = { ko: 'web이 0개로 줄어든 것', en: 'web with no tasks' };

  it('remember what happened since the step began', () => {
    expect(judge(seen(checkOf('{ service: web, scaled-to-zero: true }'), what), one, none, one).met).toBe(true);
    expect(ko(judge(seen(checkOf('{ service: web, scaled-to-zero: true }'), what), one, one))).toBe(
      '먼저 web이 0개로 줄어든 것을 확인해야 해요.',
    );
    expect(judge(never(checkOf('{ service: web, scaled-to-zero: true }'), what), one, none, one).met).toBe(false);
    expect(judge(never(checkOf('{ service: web, scaled-to-zero: true }'), what), one, one).met).toBe(true);
  });

  it('measure how long a condition has held, and start again after an interruption', () => {
    const at = (seconds: number, tasks = tasksOn('web', ['swarm-manager'])) =>
      view({ seconds, services: [service('web')], tasks });
    expect(judge(checkOf('{ service: web, stable-for: 10s }'), at(0), at(10)).met).toBe(true);
    expect(ko(judge(checkOf('{ service: web, stable-for: 10s }'), at(0), at(5, []), at(6), at(12)))).toBe(
      '`web`이 떴어요. 계속 실행되는지 4초 더 지켜볼게요.',
    );
  });

  it('require the tasks that ran as the step began', () => {
    const grown = view({ services: [service('web')], tasks: tasksOn('web', ['swarm-manager', 'swarm-worker1']) });
    const moved = view({ services: [service('web')], tasks: tasksOn('web', ['swarm-worker1']) });
    expect(judge(checkOf('{ tasks: web, kept: true }'), one, grown).met).toBe(true);
    expect(judge(checkOf('{ tasks: web, kept: true }'), one, moved).met).toBe(false);
  });

  it('can leave out the tasks of one host, or require that they stopped', () => {
    const services = [service('web')];
    const three = view({ services, tasks: tasksOn('web', hosts) });
    const two = view({ services, tasks: tasksOn('web', hosts).slice(1) });
    expect(judge(checkOf('{ tasks: web, kept: true, except: swarm-manager }'), three, two).met).toBe(true);
    expect(judge(checkOf('{ tasks: web, kept: true, except: swarm-worker1 }'), three, two).met).toBe(false);
    expect(judge(checkOf('{ tasks: web, replaced-on: swarm-manager }'), three, two).met).toBe(true);
    expect(ko(judge(checkOf('{ tasks: web, replaced-on: swarm-worker1 }'), three, two))).toBe(
      '고장 난 `web` 태스크가 아직 실행 중이에요.',
    );
  });

  it('count ended tasks even after the swarm has deleted them', () => {
    const failed = (slot: number) => task('web', slot, 'swarm-manager', { state: 'failed', desiredState: 'shutdown' });
    const services = [service('web')];
    const views = [[failed(1)], [failed(1), failed(2)], [failed(3)]].map((tasks) => view({ services, tasks }));
    expect(judge(checkOf('{ tasks: web, failed: 2 }'), ...views).met).toBe(true);
    expect(ko(judge(checkOf('{ tasks: web, failed: 3 }'), ...views))).toBe(
      '`web`의 태스크 2개가 `Failed`로 끝났어요. 3개가 필요해요.',
    );
  });
});

describe('health', () => {
  const container = (health: ContainerView['health'], id = 'c1'): ContainerView => ({
    id,
    name: 'web.1.x',
    host: 'swarm-manager',
    image: 'nginx:latest',
    state: 'running',
    health,
    exitCode: undefined,
    taskId: 'web.1.swarm-manager',
    mounts: [],
    networks: {},
  });
  const tasks = [task('web', 1, 'swarm-manager', { containerId: 'c1' })];
  const at = (health: ContainerView['health']) => ({
    ...view({ services: [service('web')], tasks }),
    containers: { c1: container(health) },
  });

  it('counts running tasks with a healthy container', () => {
    expect(judge(checkOf('{ tasks: web, healthy: 1 }'), at('healthy')).met).toBe(true);
    expect(ko(judge(checkOf('{ tasks: web, healthy: 1 }'), at('starting')))).toBe(
      '헬스 체크를 통과한 `web` 태스크가 아직 없어요.',
    );
    expect(judge(checkOf('{ tasks: web, healthy: 1 }'), at(undefined)).met).toBe(false);
  });

  it('remembers tasks that became unhealthy and ended', () => {
    const ended = view({
      services: [service('web')],
      tasks: [task('web', 1, 'swarm-manager', { containerId: 'c1', state: 'complete', desiredState: 'shutdown' })],
    });
    expect(judge(checkOf('{ tasks: web, unhealthy: 1 }'), at('healthy'), at('unhealthy'), ended).met).toBe(true);
    expect(judge(checkOf('{ tasks: web, unhealthy: 1 }'), at('healthy'), ended).met).toBe(false);
    const stopped = { ...ended, containers: { c1: { ...container('unhealthy'), state: 'exited' as const } } };
    expect(judge(checkOf('{ tasks: web, unhealthy: 1 }'), at('healthy'), stopped).met).toBe(false);
    expect(ko(judge(checkOf('{ tasks: web, unhealthy: 1 }'), at('healthy'), at('unhealthy')))).toBe(
      '헬스 체크에 실패해서 교체된 `web` 태스크가 아직 없어요.',
    );
  });
});

describe('requests', () => {
  const request = (id: number, more: Partial<RequestView> = {}): RequestView => ({
    id,
    at: 0,
    from: 'browser',
    to: '192.168.99.101',
    port: 80,
    outcome: 'answered',
    status: 200,
    answer: 'hi',
    taskId: `web.${id}.swarm-manager`,
    containerId: undefined,
    hops: [],
    ...more,
  });
  const services = [service('web', { ports: [{ PublishedPort: 80, TargetPort: 80 }] })];
  const tasks = [1, 2].map((slot) => task('web', slot, 'swarm-manager'));
  const at = (requests: RequestView[]) => view({ services, tasks, requests });

  it('count once each, from the beginning of the step', () => {
    const views = [at([request(0)]), at([request(0), request(1)]), at([request(1), request(2)])];
    expect(judge(checkOf('{ port: 80, host: swarm-manager, answered: 2 }'), ...views).met).toBe(true);
    expect(ko(judge(checkOf('{ port: 80, host: swarm-manager, answered: 3 }'), ...views))).toBe(
      '`swarm-manager`의 80번 포트에서 받은 응답이 2개예요. 3개가 필요해요.',
    );
    expect(judge(checkOf('{ requests: web, answered-by: 2 }'), ...views).met).toBe(true);
  });

  it('do not count when a health check sends them to its own container', () => {
    const probe = request(1, { from: 'c1', to: 'c1', containerId: 'c1' });
    expect(judge(checkOf('{ requests: web, answered-by: 1 }'), at([]), at([probe])).met).toBe(false);
    expect(judge(checkOf('{ requests: web, answered-by: 1 }'), at([]), at([probe]), at([probe, request(2)])).met).toBe(
      true,
    );
  });

  it('are reported when they failed', () => {
    expect(ko(judge(checkOf('{ requests: web, failed: 0 }'), at([]), at([request(1, { outcome: 'refused' })])))).toBe(
      '`web`에 보낸 요청 1개가 실패했어요.',
    );
  });

  it('show whether two tasks answer with different pages; failures do not count', () => {
    const other = request(2, { answer: '<!DOCTYPE html>' });
    expect(
      judge(checkOf('{ requests: web, responses-differ: true }'), at([]), at([request(1)]), at([request(1), other]))
        .met,
    ).toBe(true);
    const same = [request(1), request(2)];
    expect(ko(judge(checkOf('{ requests: web, responses-differ: true }'), at([]), at(same)))).toBe(
      '`web`의 태스크가 모두 같은 페이지로 응답했어요.',
    );
    expect(ko(judge(checkOf('{ requests: web, responses-differ: true }'), at([])))).toBe(
      '요청에 응답한 `web` 태스크가 아직 없어요.',
    );
    expect(ko(judge(checkOf('{ requests: web, responses-differ: true }'), at([]), at([request(1)])))).toBe(
      '지금까지 `web`의 태스크 1개가 응답했어요. 2개가 응답해야 해요.',
    );
    expect(
      judge(checkOf('{ requests: web, responses-differ: true }'), at([]), at([request(1), { ...other, status: 404 }]))
        .met,
    ).toBe(false);
    expect(
      judge(
        checkOf('{ requests: web, responses-differ: true }'),
        at([]),
        at([request(1), { ...other, taskId: 'web.1.swarm-manager' }]),
      ).met,
    ).toBe(false);
  });

  it('tell a name that was never called from one that nothing answered to', () => {
    const client = { taskId: 'web.1.swarm-manager' } as ContainerView;
    const from = (requests: RequestView[]) => ({ ...at(requests), containers: { client } });
    const call = (more: Partial<RequestView>) => from([request(2, { from: 'client', to: 'api', ...more })]);
    expect(ko(judge(checkOf('{ requests: api, from: web, answered-by: 1 }'), from([])))).toBe(
      '`web`에서 `api`로 보낸 요청이 아직 없어요.',
    );
    const unknown = call({ outcome: 'no such host', taskId: undefined });
    expect(ko(judge(checkOf('{ requests: api, from: web, answered-by: 1 }'), from([]), unknown))).toBe(
      '`web`에서 `api`를 호출할 수 없어요.',
    );
    expect(judge(checkOf('{ requests: api, from: web, answered-by: 1 }'), from([]), call({})).met).toBe(true);
  });

  it('are recognised when refused although every task ran', () => {
    const refused = request(1, { outcome: 'refused', taskId: undefined });
    const starting = view({ services, tasks: [], requests: [refused] });
    expect(judge(checkOf('{ requests: web, refused: true }'), at([]), at([refused])).met).toBe(true);
    expect(judge(checkOf('{ requests: web, refused: true }'), at([]), starting, at([refused])).met).toBe(false);
    expect(judge(checkOf('{ requests: web, refused: true }'), at([refused]), at([refused])).met).toBe(false);
  });
});
