import { say, type Text } from '../../lessons/text.ts';
import { mentions } from '../unchecked.ts';
import type { UnsetVariable } from '../variables.ts';
import type { Context, Draft, Rule } from './context.ts';

/* Findings about variables that the deploying shell doesn't have. They name the variables, never their values. */

const texts = {
  dotEnv: {
    ko: '.env에만 있는 변수가 있어요: {names}. docker stack deploy는 .env를 읽지 않으니 배포하기 전에 export하세요.',
    en: "Only .env has a value for {names}, and docker stack deploy doesn't read that file. Export its variables before you deploy.",
  },
  refuses: {
    ko: '필수 변수에 값이 없어요: {names}. 값을 설정하지 않으면 Docker가 배포를 거부해요.',
    en: 'No value is set for {names}. The file requires one, so Docker will refuse to deploy without it.',
  },
  empty: {
    ko: '값이 없는 변수가 있어요: {names}. Docker는 경고 없이 빈 문자열로 바꿔요.',
    en: 'No value is set for {names}, so Docker will silently use an empty string.',
  },
} satisfies Record<string, Text>;

const rejectedGuess = {
  ko: '값이 없는 변수를 추측해서 넣었는데 Docker가 받아들이지 않아요: {names}. 값을 설정하고 다시 실행하세요.',
  en: "No value is set for {names}, and Docker doesn't accept the rehearsal's guess. Set one and try again.",
};

function troubleOf({ ifUnset, isInDotEnv }: UnsetVariable): keyof typeof texts | undefined {
  if (isInDotEnv) return 'dotEnv';
  return ifUnset === 'refuses' || ifUnset === 'empty' ? ifUnset : undefined;
}

const required = /required variable \w+ is missing a value/;

const namesOf = (uses: readonly UnsetVariable[]): string => [...new Set(uses.map(({ name }) => name))].join(', ');

/** One finding for each kind of trouble, on the line of its first variable. */
export const unsetVariables: Rule = ({ facts, unset = [], lines }) =>
  Object.entries(texts).flatMap(([trouble, text]): Draft[] => {
    const uses = unset.filter((use) => troubleOf(use) === trouble);
    const [first] = uses;
    if (!first || (trouble === 'refuses' && required.test(facts.refusal ?? ''))) return [];
    const place = lines.lineOf(first.path);
    return [
      {
        kind: 'unset-variable',
        severity: 'warning',
        weight: 'note',
        ...(place ? { place } : {}),
        what: say(text, { names: namesOf(uses) }),
      },
    ];
  });

/** Points a refusal at the missing variables that caused it: required ones, or those whose guessed value Docker rejects. */
export function withMissingVariable({ facts, unset = [], variables = [], lines }: Context, draft: Draft): Draft {
  if (draft.kind !== 'refused') return draft;
  const message = facts.refusal ?? '';
  const isRequired = required.test(message);
  const culprits = unset.filter(({ name, path, ifUnset }) => {
    if (isRequired) return ifUnset === 'refuses';
    const guess = variables.find((each) => each.name === name && each.isGuessed);
    return guess !== undefined && (mentions(message, guess.value) || message.includes(`${path.join('.')} `));
  });
  const [first] = culprits;
  if (!first) return draft;
  const place = lines.lineOf(first.path);
  const what = say(isRequired ? texts.refuses : rejectedGuess, { names: namesOf(culprits) });
  return { ...draft, ...(place ? { place } : {}), what, severity: isRequired ? 'error' : 'warning', guess: undefined };
}
