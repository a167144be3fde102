import type { Text } from '../../../lessons/text.ts';
import { fieldWords } from '../../../lessons/predicates/fields.ts';
import { code } from './parts.ts';
import type { ConditionRow } from './things.ts';

/* Conditions with any comparison. They come last: the common comparisons have shorter words in the other rows. */

const bounds: Readonly<Record<string, (value: string) => Text>> = {
  '=': (value) => ({ ko: value, en: value }),
  '!=': (value) => ({ ko: `${value} 이외의 값`, en: `not ${value}` }),
  '<': (value) => ({ ko: `${value} 미만`, en: `less than ${value}` }),
  '<=': (value) => ({ ko: `${value} 이하`, en: `at most ${value}` }),
  '>': (value) => ({ ko: `${value} 초과`, en: `more than ${value}` }),
  '>=': (value) => ({ ko: `${value} 이상`, en: `at least ${value}` }),
};

/** A row for names that match `pattern`, whose `#` stands for an operator and a value. */
const compared = (pattern: string, what: (...values: string[]) => Text): ConditionRow => [
  new RegExp(`^${pattern.replace('#', '(!=|[<>]=?|=)(.+)')}$`),
  (...values) => {
    const [operator = '', value = ''] = values.slice(-2);
    const [{ ko, en }, bound] = [what(...values), bounds[operator]!(value)];
    return { ko: `${ko}: ${bound.ko}`, en: `${en} is ${bound.en}` };
  },
];

const field = (path: string): Text => fieldWords[path] ?? { ko: path, en: path };

export const comparisonRows: readonly ConditionRow[] = [
  compared('running\\((.+)\\)#', (s) => ({
    ko: `실행 중인 ${code(s)}의 태스크 수`,
    en: `The number of running tasks of ${code(s)}`,
  })),
  compared('atOnce\\((.+)\\)#', (s) => ({
    ko: `동시에 실행 중인 ${code(s)}의 태스크 수`,
    en: `The number of tasks of ${code(s)} running at once`,
  })),
  compared('(?:on|bodies)\\((.+),(.+)\\)#', (s, h) => ({
    ko: `${code(h)}에 있는 ${code(s)}의 태스크 수`,
    en: `The number of tasks of ${code(s)} on ${code(h)}`,
  })),
  compared('slots\\((.+),(.+)\\)#', (s, image) => ({
    ko: `${code(image)} 이미지를 쓰는 ${code(s)}의 슬롯 수`,
    en: `The number of slots of ${code(s)} that use ${code(image)}`,
  })),
  compared('rerun\\((.+)\\)#', (s) => ({ ko: `${code(s)}의 재실행 횟수`, en: `The number of reruns of ${code(s)}` })),
  compared('volumes\\((.+)\\)#', (v) => ({
    ko: `${code(v)} 볼륨이 있는 노드 수`,
    en: `The number of nodes with the volume ${code(v)}`,
  })),
  compared('mgrs#', () => ({ ko: '응답하는 매니저 수', en: 'The number of reachable managers' })),
  compared('spec\\(([^,]+),([\\w.]+)#\\)', (s, path) => ({
    ko: `${code(s)}의 ${field(path).ko}`,
    en: `The ${field(path).en} of ${code(s)}`,
  })),
  compared('cluster\\((\\w+)#\\)', (path) => ({ ko: field(path).ko, en: `The ${field(path).en}` })),
  [
    /^changed\((\w+)\)$/,
    (path) => ({ ko: `${field(path).ko} 설정이 바뀜`, en: `The ${field(path).en} setting has changed` }),
  ],
  [
    /^stopped\(managers\)>=(\d+)$/,
    (n) => ({ ko: `엔진이 멈춘 매니저 ${n}대 이상`, en: `Docker is stopped on ${n} or more managers` }),
  ],
];
