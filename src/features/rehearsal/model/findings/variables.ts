import { say, type Text } from '../../../../i18n/text.ts';
import { shortList } from '../report/selection.ts';
import type { UnsetVariable, VariableUse } from '../variables.ts';
import { hasChanged, joined, type Context, type Draft, type Rule } from './context.ts';
import { aboutVariable, variablesBehind } from './guessed-variables.ts';

/* Findings about variables that the deploying shell doesn't have. They show no value, and no name that may be part of one. */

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

const assumed = {
  ko: '값이 없는 변수는 예시 값이나 추측한 값으로 채웠어요: {names}. 배포할 때 쓰는 값을 설정하면(--env-file) 그 값으로 확인해요.',
  en: 'No value is set for {names}, so the rehearsal used examples or guesses. Set the values that you deploy with (--env-file).',
};

const rejected = {
  ko: '값이 없는 변수 때문에 Docker가 파일을 거부해요: {names}.',
  en: 'No value is set for {names}, and Docker refuses the file without a valid one.',
};

const dollarSign = {
  unset: {
    ko: '이 값에 있는 $를 Docker가 변수의 시작으로 읽는데, 그 변수에는 값이 없어서 뒤따르는 글자가 빠져요.',
    en: 'Docker reads a $ in this value as the start of a variable that has no value, so what follows it gets lost.',
  },
  refused: {
    ko: '이 값에 있는 $를 변수로 치환할 수 없어서 Docker가 파일을 거부해요(invalid interpolation format).',
    en: 'Docker refuses this file with "invalid interpolation format", because of a $ in this value.',
  },
  advice: {
    ko: '비밀번호나 해시에 들어 있는 $는 모두 $$로 쓰세요. 변수가 맞다면 이름을 중괄호로 감싸고 값을 설정하세요.',
    en: 'Write every $ in a password or hash as $$. If you do mean a variable, put braces around its name and set it.',
  },
} satisfies Record<string, Text>;

const required = /required variable (\w+) is missing a value/;

const namesOf = (uses: readonly VariableUse[]): string => [...new Set(uses.map(({ name }) => name))].join(', ');

/** One finding for each kind of trouble, on the line of its first variable. */
export const unsetVariables: Rule = ({ variables, lines }) => {
  const troubleOf = ({ name, ifUnset, isInDotEnv, mayBeText }: UnsetVariable): Text | undefined => {
    if (mayBeText || (!isInDotEnv && ifUnset !== 'refuses' && ifUnset !== 'empty')) return undefined;
    if (isInDotEnv) return texts.dotEnv;
    if (variables.assumed.find((each) => each.name === name)?.source !== 'unset') return assumed;
    // A required one has a refusal of its own.
    return ifUnset === 'empty' ? texts.empty : undefined;
  };
  return [texts.dotEnv, texts.empty, assumed].flatMap((text): Draft[] => {
    const uses = variables.unset.filter((use) => troubleOf(use) === text);
    if (!uses[0]) return [];
    const [names, place] = [namesOf(uses), lines.lineOf(uses[0].path)];
    const rating = { severity: 'warning', weight: 'note', isGeneral: text !== texts.empty } as const;
    return [
      {
        kind: 'unset-variable',
        subject: names,
        ...rating,
        place,
        what: say(text, { names: text === assumed ? shortList(names.split(', '), 6) : names }),
      },
    ];
  });
};

/** Variables that are set to nothing, as a pipeline's missing secrets are. That may be meant, if it was so before. */
export const blankVariables: Rule = (context) => {
  const { facts, lines } = context;
  const { empty, unset } = context.variables;
  const uses = empty.filter(
    ({ name, path: [, service = '', key = ''] }) =>
      !unset.some((use) => use.name === name) && (facts.refusal !== undefined || hasChanged(context, service, [key])),
  );
  const [first] = uses;
  if (!first) return [];
  const place = lines.lineOf(first.path);
  const what = say(
    {
      ko: '값이 비어 있는 변수가 있어요: {names}. Docker는 경고 없이 그대로 써요.',
      en: 'Docker will silently use an empty value for {names}.',
    },
    { names: namesOf(uses) },
  );
  return [{ kind: 'unset-variable', weight: 'note', place, what }];
};

/** The uses with an unescaped `$` in the value that Docker refuses to interpolate. Its error names the last key before any list. */
function refusedDollars({ facts, variables: { unset } }: Context): UnsetVariable[] {
  const [, key] = /invalid interpolation format for (\S+?)(?:\.\[\]\S*)?: /.exec(facts.refusal ?? '') ?? [];
  const [, missing = ''] = required.exec(facts.refusal ?? '') ?? [];
  return unset.filter(
    ({ name, path, mayBeText }) => mayBeText && name === missing && `${path.join('.')}.`.startsWith(`${key ?? ''}.`),
  );
}

/** One finding for each line with a `$` that seems to be text, since there are no names to list. */
export const dollarSigns: Rule = (context) => {
  const { variables, lines } = context;
  const lineOf = ({ path }: UnsetVariable): string => JSON.stringify(lines.lineOf(path));
  const uses = new Map(variables.unset.filter(({ mayBeText }) => mayBeText).map((use) => [lineOf(use), use]));
  const [refused] = refusedDollars(context);
  if (refused) uses.delete(lineOf(refused));
  return [...uses.values()].map(({ path, text }) => {
    const [[section, service], place] = [path, lines.lineOf(path)];
    return {
      kind: 'unset-variable',
      subject: text,
      weight: 'serious',
      ...(section === 'services' && service !== undefined ? { service } : {}),
      place,
      what: joined(dollarSign.unset, dollarSign.advice),
    };
  });
};

/** Points a refusal at what caused it: an unescaped `$`, required variables, or those whose guessed value Docker rejects. */
export function withMissingVariable(context: Context, draft: Draft): Draft {
  if (draft.kind !== 'refused') return draft;
  const { facts, variables, lines } = context;
  const at = ({ path }: UnsetVariable): Draft => ({ ...draft, place: lines.lineOf(path), guess: undefined });
  const [dollar] = refusedDollars(context);
  if (dollar) return { ...at(dollar), what: joined(dollarSign.refused, dollarSign.advice) };
  const message = facts.refusal ?? '';
  const isRequired = required.test(message);
  const suspects = variablesBehind(context, message.split('\n').at(-1) ?? '');
  const culprits = variables.unset.filter(({ name, path, ifUnset, mayBeText }) => {
    if (mayBeText) return false;
    if (isRequired) return ifUnset === 'refuses';
    const guess = variables.assumed.find((each) => each.name === name);
    return guess !== undefined && (suspects.includes(guess) || message.includes(`${path.join('.')} `));
  });
  const [first] = culprits;
  if (!first) return draft;
  const what = say(isRequired ? texts.refuses : rejected, { names: namesOf(culprits) });
  const variable = variables.assumed.find(({ name }) => name === first.name);
  return {
    ...at(first),
    what,
    guess: (isRequired || variables.areStated) && variable?.source === 'unset' ? undefined : aboutVariable(variable),
  };
}
