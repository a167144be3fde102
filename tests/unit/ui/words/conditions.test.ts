import { expect, test } from 'vitest';
import { met, stateless, type Predicate } from '../../../../src/lessons/checks/predicate.ts';
import type { FilledText } from '../../../../src/i18n/text.ts';
import { ask, never, seen } from '../../../../src/lessons/index.ts';
import { checkOf } from '../../../support/checks.ts';
import { condition, conditions } from '../../../../src/ui/words/conditions.ts';
import { unmarkedNames } from '../../../integration/course/style.ts';
import { course } from '../../../../src/course/built-in.ts';

test.each([
  ['{ service: myweb, running: 2 }', '`myweb`의 태스크 2개가 실행 중', '`myweb` is running 2 tasks'],
  [
    '{ service: global_web, mode: global }',
    '`global_web`이 `global` 모드로 실행됨',
    '`global_web` runs in `global` mode',
  ],
  ['{ service: db, running: 1 }', '`db`의 태스크 1개가 실행 중', '`db` is running 1 task'],
  [
    '{ tasks: global_web, node: swarm-worker3, running: 1 }',
    '`swarm-worker3`에서 `global_web` 태스크 1개가 실행 중',
    '`swarm-worker3` runs 1 `global_web` task',
  ],
  ['{ node: swarm-worker1, status: down }', '`swarm-worker1`이 `Down` 상태임', '`swarm-worker1` is `Down`'],
  ['{ node: a, label: disk=ssd }', '`a`에 `disk=ssd` 라벨이 있음', '`a` has the label `disk=ssd`'],
  ['{ node: a, listed: 1 }', '노드 목록에 `a`가 1줄 있음', '`a` has 1 row in the node list'],
  ["{ service: mem, limit-memory: '> 0' }", '`mem`에 메모리 제한을 설정함', "`mem`'s memory limit is set"],
  ['{ service: a, update-delay: 10s }', '`a`의 업데이트 간격을 `10s`로 설정함', "`a`'s update delay is `10s`"],
  ['swarm: { task-history-limit: 2 }', '태스크 기록 한도를 `2`로 설정함', 'The task history limit is `2`'],
  [
    '{ service: api, vip-on: extra }',
    '`extra` 네트워크에 `api`의 VIP가 있음',
    '`api` has a virtual IP on the `extra` network',
  ],
  [
    '{ requests: api, from: client, answered-by: 2 }',
    '`client`가 서로 다른 `api` 태스크 2개에서 응답을 받음',
    '`client` has reached 2 different `api` tasks',
  ],
  ["{ service: web, publish: '80:80' }", '`web`이 `80:80` 포트를 공개함', '`web` publishes port `80:80`'],
])('%s in words', (yaml, ko, en) => {
  expect(condition(checkOf(yaml), 'ko')).toBe(ko);
  expect(condition(checkOf(yaml), 'en')).toBe(en);
});

test('a question is one condition', () => {
  const words = { ko: '?', en: '?' };
  const check = ask('q', { question: words, options: {}, answer: 'a', reason: words });
  expect([condition(check, 'ko'), condition(check, 'en')]).toEqual(['질문에 답하기', 'Answer the question']);
});

test('a condition on what was seen uses the words of the lesson', () => {
  const what = { ko: 'web이 0개로 줄어든 것', en: 'web with no tasks' };
  expect(condition(seen(checkOf('{ service: web, scaled-to-zero: true }'), what), 'en')).toBe('See web with no tasks');
  expect(condition(never(checkOf('{ service: web, scaled-to-zero: true }'), what), 'ko')).toBe(
    'web이 0개로 줄어든 것 피하기',
  );
});

test('the name of an unknown check is shown as it is', () => {
  expect(
    condition(
      stateless('brandnew(x)', () => met),
      'ko',
    ),
  ).toBe('`brandnew(x)`');
});

test.each(course.lessons)('every check of a lesson has words: $id', (lesson) => {
  for (const check of lesson.steps.flatMap((step) => step.checks))
    for (const locale of ['ko', 'en'] as const)
      expect(condition(check, locale), check.name).not.toMatch(/`\w+\(|^1 \w+s |\b\w+\.[a-z]+[A-Z]/);
});

test.each(course.lessons)('no two conditions of a step read the same: $id', (lesson) => {
  for (const { id, checks } of lesson.steps)
    for (const locale of ['ko', 'en'] as const)
      expect(new Set(conditions(checks, locale)).size, `${id}: ${conditions(checks, locale).join(', ')}`).toBe(
        checks.length,
      );
});

function hasOwnLabel({ words }: Predicate): boolean {
  const { source } = words as FilledText;
  return !source || 'what' in source.values;
}

test("the course's own labels are whole statements, with names marked as code", () => {
  const steps = [...course.lessons, ...course.guides].flatMap((lesson) => lesson.steps);
  for (const check of [...steps, ...course.challenges].flatMap(({ checks }) => checks)) {
    if (!hasOwnLabel(check)) continue;
    const [en, ko] = [condition(check, 'en'), condition(check, 'ko')];
    // A fragment such as "two tasks down at once" can read as the opposite of the goal.
    expect(en).toMatch(/^[A-Z`]/);
    expect(ko).not.toMatch(/(것|것 확인|것 피하기|상태|결과|요)$/);
    expect([en, ko].flatMap(unmarkedNames)).toEqual([]);
  }
});
