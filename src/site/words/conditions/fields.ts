import { particle } from '../../../lessons/particles.ts';
import { fieldWords } from '../../../lessons/predicates/fields.ts';
import type { Text } from '../../../lessons/text.ts';
import type { ConditionRow } from './things.ts';
import { code, subject } from './parts.ts';

/* Conditions on the fields of a service's spec and of the swarm. */

const field = (path: string): Text => fieldWords[path] ?? { ko: path, en: path };
/** 업데이트 간격은 … */
const named = ({ ko }: Text): string => ko + particle(ko, '은', '는');

const bounds: Readonly<Record<string, Text>> = {
  '=': { ko: '', en: '' },
  '>=': { ko: ' 이상', en: ' or more' },
  '<=': { ko: ' 이하', en: ' or less' },
};

export const fieldRows: readonly ConditionRow[] = [
  [
    /^spec\(([^,]+),([\w.]+)(?:!=unset|>0)\)$/,
    (s, path) => {
      const { ko, en } = field(path);
      return { ko: `${code(s)}에 ${ko}${particle(ko, ...subject)} 있음`, en: `${code(s)} has a ${en}` };
    },
  ],
  [
    /^spec\(([^,]+),([\w.]+)([<>]?=)(.+)\)$/,
    (s, path, sign, want) => ({
      ko: `${code(s)}의 ${named(field(path))} ${code(want)}${bounds[sign]!.ko}`,
      en: `The ${field(path).en} of ${code(s)} is ${code(want)}${bounds[sign]!.en}`,
    }),
  ],
  [/^cluster\(autolock=0\)$/, () => ({ ko: '자동 잠금이 꺼짐', en: 'Autolock is off' })],
  [/^cluster\(autolock=1\)$/, () => ({ ko: '자동 잠금이 켜짐', en: 'Autolock is on' })],
  [
    /^cluster\((\w+)([<>]?=)(.+)\)$/,
    (path, sign, want) => ({
      ko: `${named(field(path))} ${code(want)}${bounds[sign]!.ko}`,
      en: `The ${field(path).en} is ${code(want)}${bounds[sign]!.en}`,
    }),
  ],
];
