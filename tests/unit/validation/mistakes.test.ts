import { expect, test } from 'vitest';
import { readExercise } from '../../../src/lessons/formats/exercise/index.ts';
import { mistakeLine } from '../../../src/validation/mistake.ts';
import { mistakes as korean } from '../../../src/validation/words/ko.ts';

const inKorean = (source: string): string[] => {
  const read = readExercise(source);
  return 'mistakes' in read ? read.mistakes.map((each) => mistakeLine(each, korean)) : [];
};

const step = (more: object): object => ({ steps: [{ title: 'a', ...more }] });
const named = (one: object): object => step({ checks: [one], solution: ['ls'] });
const question = (options: object, answer: string): object =>
  step({ checks: [{ question: 'q' }], questions: { q: { question: 'a', options, answer, reason: 'b' } } });

test.each<[unknown, string]>([
  [[], '실습: { … }처럼 쓴 객체여야 해요. 지금 값: 빈 목록'],
  [{ swarmbox: 2 }, 'swarmbox: 이 형식의 버전인 1이어야 해요. 지금 값: 2'],
  [{ hosts: 500 }, 'hosts: 1부터 9까지의 정수여야 해요. 지금 값: 500'],
  [{ hosts: { workers: 2 } }, 'hosts: 1부터 9까지의 수 또는 그만큼의 호스트 목록이어야 해요. 지금 값: 객체'],
  [{ steps: [{}] }, 'steps[0].title: "…"처럼 따옴표로 묶은 문자열이어야 해요. 지금은 비어 있어요'],
  [{ setup: 'ls' }, 'setup: [ … ]처럼 쓴 목록이어야 해요. 지금 값: "ls"'],
  [{ setup: Array(120).fill('ls') }, 'setup: 항목이 120개예요. 100개까지 쓸 수 있어요'],
  [{ title: 'a'.repeat(5000) }, 'title: 4000자보다 길어요'],
  [{ step: 1 }, '실습: "step" 필드는 없어요. 쓸 수 있는 필드: swarmbox, title'],
  [step({ id: 'A b' }), 'steps[0].id: "A b"에는 영문 소문자와'],
  [
    {
      steps: [
        { title: 'a', id: 'x' },
        { title: 'b', id: 'x' },
      ],
    },
    'steps[1].id: "x"는 앞 단계에서 이미 쓴 ID예요',
  ],
  [step({ checks: [{ service: 'web' }] }), 'steps[0].solution: 풀이가 없어요'],
  [step({ checks: ['svc'] }), 'steps[0].checks[0]: { "service": "web", "running": 3 } 같은 조건이어야 해요'],
  [named({ service: 'web', runing: 3 }), '.runing: "service"에는 "runing" 필드가 없어요. 혹시 "running" 아닌가요?'],
  [named({ service: 'web', for: 15 }), '.for: 15s, 1m30s처럼 단위를 붙인 시간이어야 해요. 지금 값: 15'],
  [
    named({ node: 'w9', idle: true }),
    '.node: 실습에 있는 호스트(swarm-manager, swarm-worker1, swarm-worker2) 중 하나여야 해요',
  ],
  [named({ never: { run: 'ls' } }), '.never: 명령과 호스트의 파일은 가끔씩만 확인하기 때문에'],
  [{ setup: [{ power: 'no', host: 'swarm-manager' }] }, 'setup[0].power: 다음 중 하나여야 해요: on, off'],
  [named({ service: 'web', constraint: '==a' }), '제약 조건이 아니에요: '],
  [question({ a: 'b' }, 'a'), '선택지가 두 개 이상 있어야 해요'],
  [question({ a: 'b', c: 'd' }, 'e'), '선택지 중 하나여야 해요: a, c'],
  [{ setup: [{ flood: true }] }, 'setup[0]: "flood" 동작은 없어요'],
  [{ setup: [{ file: 'a.yaml', content: '' }] }, 'setup[0].file: /data/notes.txt 같은 절대 경로여야 해요'],
  [{ images: { 'Shop: 1': {} } }, 'images["Shop: 1"]: 이미지 이름은 소문자로 적어야 해요'],
  [{ images: { shop: { port: 'x' } } }, 'images["shop"].port: 포트 번호나 포트 번호의 목록이어야 해요'],
  [{ images: { shop: { tags: 1 } } }, '태그의 목록이어야 해요'],
  [{ images: { shop: { startsIn: -1 } } }, '0초부터 86400초 사이여야 해요'],
  [{ images: { shop: { answers: { x: 'a' } } } }, '/로 시작하거나'],
  [{ images: { shop: { answers: { '/': { status: 1 } } } } }, '200부터 599까지의 상태 코드여야 해요'],
  [{ logins: { hub: 'me' } }, '"name:password" 형식의 문자열이어야 해요'],
])('what is wrong with an exercise is told in Korean: %j', (exercise, words) => {
  const told = inKorean(JSON.stringify(exercise));
  expect(told.join('\n')).toContain(words);
  for (const each of told) expect(each).toMatch(/: .*[가-힣]/);
});

test.each([
  ['{\n  "hosts": 3,\n}', '3번째 줄, 1번째 글자: } 앞에 쉼표가 있어요'],
  ['{ “hosts”: 3 }', '1번째 줄, 3번째 글자: JSON에서는 “ 대신 "로 묶어요'],
  ['{ // three\n }', 'JSON에는 주석을 쓸 수 없어요'],
  ['{', '내용이 중간에 끝났어요'],
  ['{ "text": "one\ntwo" }', '줄을 바꿀 곳에는 \\n 기호를 쓰세요'],
  ['{ "hosts" 3 }', '여기에는 올 수 없어요: "3 }"'],
  [`"${'a'.repeat(300_000)}"`, '실습: 256 KB보다 길어요'],
])('so is what is wrong with the JSON: %.20j', (source, words) => {
  expect(inKorean(source).join()).toContain(words);
});

test('a mistake is a path, a code and values', () => {
  expect(readExercise('{ "steps": [{ "title": "a", "setup": [{ "visitors": 0 }] }] }')).toEqual({
    mistakes: [
      {
        path: ['steps', 0, 'setup', 0, 'visitors'],
        code: 'wanted.wholeNumber',
        values: { min: 1, max: 65_535 },
        given: '0',
      },
    ],
  });
});
