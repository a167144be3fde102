import { describe, expect, it } from 'vitest';
import {
  ask,
  describeMapAction,
  hintsOf,
  walkthroughTo,
  solve,
  runWalkthrough,
  type Lesson,
  type Step,
} from '../../../src/lessons/index.ts';
import { checkOf } from '../../support/checks.ts';
import type { Input } from '../../../src/lab/index.ts';
import { service, view } from './views.ts';

const text = (word: string) => ({ ko: word, en: word });
const off = { type: 'power', host: 'swarm-worker1', on: false } as const;
const step = (id: string, more: Partial<Step>): Step => ({
  id,
  title: text(id),
  goal: text(id),
  hint: text('look'),
  checks: [checkOf('{ service: web }')],
  solution: [],
  ...more,
});
const count = {
  question: text('how many?'),
  options: { none: text('none'), some: text('some') },
  answer: (now: ReturnType<typeof view>) => (Object.keys(now.swarm?.services ?? {}).length === 0 ? 'none' : 'some'),
  reason: text('count'),
};
const lesson: Lesson = {
  id: 'toy',
  number: 1,
  title: text('toy'),
  minutes: 5,
  start: 'S3',
  steps: [
    step('fault', { solution: [off, { until: checkOf('{ service: web }') }, 'docker node ls'] }),
    step('look', { checks: [checkOf('{ service: web }'), ask('count', count)], solution: ['docker service ls'] }),
  ],
};
const withWeb = view({ services: [service('web')] });

describe('a walkthrough over messages', () => {
  it('waits until a condition holds before it continues', () => {
    const sent: Input[] = [];
    const run = runWalkthrough(walkthroughTo(lesson, 'look', view()), {
      view: view(),
      send: (input) => sent.push(input),
      onDone: () => undefined,
    });
    expect(sent).toEqual([{ type: 'mark', name: 'step fault' }, off]);
    run.changed(view());
    expect(sent).toHaveLength(2);
    run.changed(withWeb);
    expect(sent.map((input) => input.type)).toEqual(['mark', 'power', 'exec']);
    run.finished('fault.2', withWeb);
    expect(run.done).toBe(true);
    expect(run.tracker?.standing.met).toBe(false);
  });

  it('answers the questions of a step once its other checks hold', () => {
    const [, look] = lesson.steps;
    const before = runWalkthrough(walkthroughTo(lesson, 'look', withWeb), {
      view: withWeb,
      send: () => undefined,
      onDone: () => undefined,
    });
    before.finished('fault.2', withWeb);
    const { tracker } = before;
    if (!look || !tracker) throw new Error('the step has not begun');
    const options = { view: withWeb, tracker, send: () => undefined, onDone: () => undefined };
    const solving = runWalkthrough(solve(lesson, look, withWeb), options);
    solving.finished('look.0', view());
    expect(solving.done).toBe(false);
    solving.changed(withWeb);
    expect([solving.done, tracker.standing.met]).toEqual([true, true]);
  });
});

describe('an action on the map', () => {
  it('has a description, also in hints', () => {
    const [fault] = lesson.steps;
    const description = {
      ko: '클러스터 화면에서 swarm-worker1의 전원을 꺼요.',
      en: 'In the cluster view, switch swarm-worker1 off.',
    };
    expect(describeMapAction(off)).toEqual(description);
    expect(describeMapAction({ type: 'link', between: ['swarm-manager', 'swarm-worker1'], cut: true })?.ko).toBe(
      '클러스터 화면에서 swarm-manager의 도구 메뉴를 열고 swarm-worker1 연결을 끊어요.',
    );
    expect(describeMapAction({ type: 'link', between: ['a', 'b'], cut: true, oneWay: true })?.en).toBe(
      'In the cluster view, open the tools menu of a and cut the link to b one way.',
    );
    expect(describeMapAction({ type: 'registry', reachable: false, slowness: 1 })?.ko).toBe(
      '클러스터 화면에서 레지스트리 연결을 끊어요.',
    );
    expect(describeMapAction({ type: 'disk', host: 'swarm-worker1', full: true })?.ko).toBe(
      '클러스터 화면에서 swarm-worker1의 도구 메뉴를 열고 디스크를 가득 채워요.',
    );
    expect([describeMapAction('docker ps'), describeMapAction({ until: checkOf('{ service: web }') })]).toEqual([
      undefined,
      undefined,
    ]);
    expect(fault && hintsOf(lesson, fault)[2]).toMatchObject({
      onMap: [description],
      commands: [{ line: 'docker node ls' }],
    });
  });
});
