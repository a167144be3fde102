import { describe, expect, it } from 'vitest';
import {
  ask,
  blanked,
  createTracker,
  diagnose,
  validateLesson,
  fillLine,
  hintsOf,
  walkthroughTo,
  newProgress,
  nextStep,
  parseProgress,
  serialize,
  runWalkthrough,
  withHint,
  withPrediction,
  withStep,
  type Lesson,
  type Question,
  type Step,
} from '../../../src/lessons/index.ts';
import { checkOf } from '../../support/checks.ts';
import type { Input, View } from '../../../src/lab/index.ts';
import { service, view } from './views.ts';

const text = (word: string) => ({ ko: word, en: word });
const question: Question = {
  question: text('how many?'),
  options: { none: text('none'), one: text('one') },
  answer: (now: View) => (Object.keys(now.swarm?.services ?? {}).length === 0 ? 'none' : 'one'),
  reason: text('count them'),
};
const step = (id: string, more: Partial<Step> = {}): Step => ({
  id,
  title: text(id),
  goal: text(id),
  hint: text('look'),
  checks: [checkOf(`{ service: ${id} }`)],
  solution: [`docker service create --name ${id} -p 80:80 nginx`],
  predictions: { many: question },
  ...more,
});
const lesson: Lesson = {
  id: 'toy',
  number: 1,
  title: text('toy'),
  minutes: 5,
  start: 'S3',
  setup: [{ host: 'swarm-worker1', line: 'echo {worker-token}' }],
  steps: [step('one'), step('two', { setup: [{ type: 'power', host: 'swarm-worker2', on: false }] }), step('three')],
};

describe('validation', () => {
  it('finds no problem in a valid lesson', () => expect(validateLesson(lesson)).toEqual([]));

  it.each<[string, Partial<Step>, string]>([
    ['repeated ids', { id: 'one' }, 'step one occurs twice'],
    ['malformed ids', { id: 'Two!' }, 'step id is malformed: Two!'],
    ['missing translations', { hint: { ko: '봐요', en: ' ' } }, 'step two hint: no text (en)'],
    ['long goals', { goal: { ko: '가'.repeat(81), en: 'x' } }, 'step two: goal too long (ko)'],
    [
      'near misses without their check',
      { nearMisses: [{ actions: [], unmet: 'service.exists(x,true)' }] },
      'step two: near miss names no check: service.exists(x,true)',
    ],
    [
      'checks with the same name',
      { checks: [checkOf('{ service: a }'), checkOf('{ service: a }')] },
      'step two: check service.exists(a,true) occurs twice',
    ],
    [
      'answers that are not among the options',
      { predictions: { p: { ...question, answer: 'x' } } },
      'step two prediction p: the answer is no option',
    ],
  ])('finds %s', (_, more, fault) => {
    expect(validateLesson({ ...lesson, steps: [step('one'), step('two', more)] })).toEqual([fault]);
  });
});

describe('hints', () => {
  it.each([
    [
      'docker service create --name myweb --replicas 2 -p 80:80 nginx',
      'docker service create --name ___ --replicas ___ -p ___ ___',
    ],
    ['docker service scale myweb=4', 'docker service scale ___=___'],
    ['docker service create --name g --mode "global" nginx', 'docker service create --name ___ --mode ___ ___'],
    ['docker ps -a', 'docker ps -a'],
    [
      'docker service rm web && docker service create --mode=global web',
      'docker service rm ___ && docker service create --mode=___ ___',
    ],
    ['docker exec $(docker ps -q -f name=web) ls', 'docker exec ___ ___'],
  ])('blanks the arguments of %s', (line, expected) => expect(blanked(line)).toBe(expected));

  it('has three levels', () => {
    const [first, second, third] = hintsOf(lesson, lesson.steps[0] ?? step('one'));
    expect(first).toEqual({ level: 1, text: text('look') });
    expect(second).toMatchObject({ level: 2, commands: [{ host: 'swarm-manager' }] });
    expect(third).toMatchObject({ commands: [{ line: 'docker service create --name one -p 80:80 nginx' }] });
  });

  it('has the files that the learner edits', () => {
    const file = { host: 'swarm-manager', path: '/root/app.yml', content: 'services: {}\n' };
    const [, , third] = hintsOf(lesson, { ...step('one'), solution: [{ type: 'file.write', ...file }, 'docker ps'] });
    expect(third).toMatchObject({ files: [file], commands: [{ line: 'docker ps' }] });
  });
});

describe('a walkthrough', () => {
  it('performs set-ups and solutions up to a step, each once, in order', () => {
    const log: string[] = [];
    const walkthrough = walkthroughTo(lesson, 'two', view());
    let now = view();
    for (let next = walkthrough.next(now); !next.done; next = walkthrough.next(now)) {
      const instruction = next.value;
      if (instruction.type === 'send') {
        const { input } = instruction;
        log.push(input.type === 'exec' ? `${input.host}: ${input.command}` : input.type);
      } else log.push(instruction.type);
      if (instruction.type === 'settle') now = view({ services: [service('one')] });
    }
    expect(log).toEqual([
      'swarm-worker1: echo SWMTKN-1-c-w',
      'mark',
      'begin',
      'swarm-manager: docker service create --name one -p 80:80 nginx',
      'settle',
      'power',
      'mark',
      'begin',
    ]);
  });

  it('fails for a step that does not exist', () => {
    const walkthrough = walkthroughTo(lesson, 'four', view());
    expect(() => {
      while (!walkthrough.next(view()).done);
    }).toThrow('toy has no step four');
  });

  it('continues when messages of the lab arrive', () => {
    const sent: Input[] = [];
    let ended = 0;
    const run = runWalkthrough(walkthroughTo(lesson, 'two', view()), {
      view: view(),
      send: (input) => sent.push(input),
      onDone: () => ended++,
    });
    expect(sent).toHaveLength(1);
    run.changed(view());
    run.finished('other', view());
    expect(sent).toHaveLength(1);
    run.finished('setup.0', view());
    expect(sent.map((input) => input.type)).toEqual(['exec', 'mark', 'exec']);
    run.finished('one.0', view());
    expect(ended).toBe(0);
    run.changed(view({ services: [service('one')] }));
    expect(ended).toBe(1);
    expect(run.done).toBe(true);
  });

  it('leaves unknown placeholders in commands unchanged', () => {
    expect(fillLine('{worker-token} {other} {{.Name}}', view())).toBe('SWMTKN-1-c-w {other} {{.Name}}');
  });
});

describe('the tracker', () => {
  it('evaluates all checks on every view', () => {
    const tracker = createTracker(
      step('web', { checks: [checkOf('{ service: web }'), checkOf('{ service: web, mode: global }')] }),
      view(),
    );
    expect(tracker.standing.met).toBe(false);
    const standing = tracker.update(view({ services: [service('web')] }));
    expect(standing.verdicts.map((verdict) => verdict.met)).toEqual([true, false]);
    expect(tracker.update(view({ services: [service('web', { mode: 'global' })] })).met).toBe(true);
    expect(tracker.update(view()).met).toBe(false);
  });

  it('judges an answer when it is given, and remembers that it was correct', () => {
    const tracker = createTracker(step('web', { checks: [ask('many', question)] }), view());
    expect(tracker.answer(question, 'one').met).toBe(false);
    expect(tracker.standing.verdicts[0]?.message?.ko).toBe('정답이 아니에요. 다시 확인하고 답해 보세요.');
    expect(tracker.answer(question, 'none').met).toBe(true);
    expect(tracker.update(view({ services: [service('a')] })).met).toBe(true);
  });
});

describe('diagnose', () => {
  it.each([
    [
      'docker node ls',
      "Error response from daemon: This node is not a swarm manager. Worker nodes can't be used",
      'on-a-worker',
      'swarm-manager는 워커라서 이 명령을 실행할 수 없어요. 매니저 탭에서 실행하세요.',
    ],
    [
      'docker service scael myweb=1',
      'docker: unknown command: docker service scael\n\nUsage:  docker service',
      'command-misspelt',
      '`docker service scael` 명령은 없어요. `docker service scale`을 입력하려던 건가요?',
    ],
    [
      'docker service create --name myweb nginx',
      'Error response from daemon: rpc error: code = AlreadyExists desc = name conflicts with an existing object: service myweb already exists',
      'name-taken',
      'myweb이라는 서비스가 이미 있어요. 새로 만들려면 먼저 `docker service rm myweb` 명령으로 지우세요.',
    ],
    [
      'docker service create -p 80:80 nginx',
      "Error response from daemon: rpc error: code = InvalidArgument desc = port '80' is already in use by service 'hostname' (abc) as an ingress port",
      'port-taken',
      '80번 포트는 이미 서비스 hostname이 쓰고 있어요. 두 서비스가 같은 포트를 공개할 수는 없어요.',
    ],
    [
      'docker network create --subnet: 10.0.9.0/24 -d overlay myoverlay',
      'unknown flag: --subnet:\n\nUsage:  docker network create [OPTIONS] NETWORK',
      'colon-after-option',
      '`--subnet` 뒤에 콜론(`:`)이 있어요. 콜론을 지우고 한 칸 띄우세요.',
    ],
    [
      'docker run --rm --network inner alpine true',
      'docker: Error response from daemon: Could not attach to network inner: rpc error: code = PermissionDenied desc = network inner not manually attachable',
      'not-attachable',
      'inner 네트워크에는 서비스만 연결할 수 있어요. 일반 컨테이너는 `--attachable`로 만든 오버레이 네트워크에 연결하세요.',
    ],
    [
      'docker service update --restart-delay 15 web',
      'invalid argument "15" for "--restart-delay" flag: time: missing unit in duration "15"',
      'unit-missing',
      '시간에는 단위가 필요해요. `15s`처럼 쓰세요.',
    ],
    [
      'docker service ps typo',
      'p1 typo.1 nginx:1.99 swarm-manager Ready Rejected 1 second ago "No such image: nginx:1.99"',
      'no-such-image',
      '레지스트리에서 `nginx:1.99` 이미지를 가져오지 못했어요. 이름과 태그를 확인해 보세요. 비공개 이미지라면 `docker login`과 `--with-registry-auth`가 둘 다 필요해요.',
    ],
    [
      'docker service update --image nginx:1.25 web',
      'Operation continuing in background.',
      'in-background',
      'Ctrl+C를 누르면 진행 상황 표시만 멈춰요. 스웜은 백그라운드에서 작업을 계속해요.',
    ],
    [
      'docker node ls',
      'Error response from daemon: This node is not a swarm manager. Use "docker swarm init" or "docker swarm join" to connect this node to swarm and try again.',
      'no-swarm',
      '이 명령을 쓰려면 스웜이 있어야 해요. 아직 만들지 않았다면 매니저로 쓸 호스트에서 `docker swarm init`을 실행하세요.',
    ],
    [
      'docker service create --constraint node.role=manager redis',
      'Error response from daemon: rpc error: code = Unknown desc = constraint expected one operator from ==, !=',
      'constraint-operator',
      '제약 조건에는 `==`나 `!=`를 써요. 예를 들면 `node.role==manager`예요.',
    ],
    [
      'docker node rm swarm-worker2',
      "Error response from daemon: rpc error: code = FailedPrecondition desc = node abc is not down and can't be removed",
      'node-is-up',
      'Ready인 노드는 지울 수 없어요. 정말 빼려면 그 노드에서 `docker swarm leave`를 실행하고 Down이 될 때까지 기다리세요.',
    ],
    [
      'docker service ps cache',
      'wemmusic6hmt cache.1 redis:latest Running Pending 5 seconds ago "no suitable node (scheduling …"',
      'bracket-cut',
      '괄호 안에 이유가 나와요. `--no-trunc`를 붙이면 끝까지 볼 수 있어요.',
    ],
    [
      'docker service ps --no-trunc cache',
      'Pending 5 seconds ago "no suitable node (1 node not available for new tasks; scheduling constraints not satisfied on 2 nodes)"',
      'constraints-unmet',
      '제약 조건에 맞는 노드가 없어요. 조건에 오타가 없는지, 노드에 그 라벨이 있는지 확인해 보세요.',
    ],
    [
      'docker service ps --no-trunc mem',
      'Pending 5 seconds ago "no suitable node (insufficient resources on 3 nodes)"',
      'resources-short',
      '예약한 만큼 CPU나 메모리가 남은 노드가 없어요. 예약을 줄이거나 노드를 추가하세요.',
    ],
    ['애찯ㄱ ps', 'command not found', 'hangul', '한글 자판으로 입력한 것 같아요. `docker`를 입력하려던 건가요?'],
    ['ㅇㅐㅊㅏㄷㄱ ps', 'command not found', 'hangul', '한글 자판으로 입력한 것 같아요. `docker`를 입력하려던 건가요?'],
  ])('%s', (command, output, rule, ko) => {
    const found = diagnose({ command, host: 'swarm-manager', output });
    expect([found?.rule, found?.message.ko]).toEqual([rule, ko]);
  });

  it('returns nothing for a command that succeeded', () => {
    expect(diagnose({ command: 'docker node ls', host: 'swarm-manager', output: 'ID HOSTNAME' })).toBeUndefined();
  });
});

describe('progress', () => {
  const saved = withPrediction(
    withHint(withStep(newProgress('toy'), 'one', 'solved'), 'two', 2),
    'one',
    'many',
    'none',
  );

  it('is the same after it was stored and read', () => expect(parseProgress(serialize(saved), lesson)).toEqual(saved));

  it('never gets worse', () => {
    expect(withStep(saved, 'one', 'begun').steps['one']).toBe('solved');
    expect(withHint(saved, 'two', 1).hints['two']).toBe(2);
  });

  it('finds the next step', () => {
    expect(nextStep(lesson, saved)).toBe('two');
    expect(nextStep(lesson, withStep(withStep(saved, 'two', 'skipped'), 'three', 'solved'))).toBeUndefined();
  });

  it.each([
    ['nothing', null],
    ['invalid JSON', '{"version":1'],
    ['an array', '[1,2]'],
    ['null', 'null'],
    ['another version', JSON.stringify({ ...saved, version: 2 })],
    ['another lesson', JSON.stringify({ ...saved, lesson: 'else' })],
  ])('is empty when read from %s', (_, stored) => expect(parseProgress(stored, lesson)).toEqual(newProgress('toy')));

  it('keeps the valid entries of damaged data', () => {
    const damaged = {
      ...saved,
      steps: { one: 'solved', two: 'eaten', gone: 'solved' },
      hints: 'many',
      predictions: { 'one/many': 'x' },
    };
    expect(parseProgress(JSON.stringify(damaged), lesson)).toEqual({ ...newProgress('toy'), steps: { one: 'solved' } });
  });
});
