import { say, type Text } from '../../../../i18n/text.ts';
import { resolvedText } from '../resolved.ts';
import { mentions } from '../unchecked.ts';
import { variablesAt, type AssumedVariable, type VariableUse } from '../variables.ts';
import type { Context } from './context.ts';

/*
 * Finds the variables without a real value that a failure may depend on. What counts is where the files use a variable,
 * because a value such as `1`, `app` or nothing at all turns up everywhere by chance.
 */

const texts = {
  named: {
    ko: '{name} 변수의 실제 값을 몰라서 생긴 문제일 수 있어요. 값을 설정하고(--env-file) 다시 확인하세요.',
    en: 'This depends on the real value of {name}. Set it (--env-file) to be sure.',
  },
  unnamed: {
    ko: '$ 뒤의 글자를 변수로 보고 값을 추측해서 생긴 문제일 수 있어요. $$로 쓰거나 그 변수의 값을 설정하세요.',
    en: 'This may only happen here, because the rehearsal guessed a value for what follows a $. Write $$, or set that variable.',
  },
} satisfies Record<string, Text>;

export const aboutVariable = (variable: AssumedVariable | undefined): Text | undefined =>
  variable && (variable.isNamed ? say(texts.named, { name: variable.name }) : texts.unnamed);

/** About the first one that a service uses under these keys, such as `deploy.placement`. */
export const guessAt = ({ variables }: Context, service: string, ...keys: readonly string[]): Text | undefined =>
  aboutVariable(variablesAt(variables.assumed, service, keys)[0]);

/** The first one that a piece of a stack file's text uses. */
export const variableUsedIn = ({ variables }: Context, source = ''): AssumedVariable | undefined =>
  variables.assumed.find(({ name }) => new RegExp(String.raw`\$\{?${name}\b`).test(source));

/** Settings that Docker passes on without looking at their values. */
const unexamined = /^(environment|labels|command|entrypoint|test|x-.*)$/;

/** Whether an error is about one of the keys in a path, as "undefined network" is about `networks`. */
function isAboutKey(message: string, path: readonly string[]): boolean {
  const keys = path.filter((key, i) => i !== 1 && /^[a-z_]+$/.test(key) && !/^(services|deploy|name)$/.test(key));
  const words = keys.map((key) => (key === 'volumes' ? 'volume|mount' : key.replace(/s$/, '')));
  return words.some((word) => new RegExp(`\\b(${word})`, 'i').test(message));
}

/**
 * Those that Docker's error may be about.
 *
 * @param service the service that it is about, if the message doesn't say
 */
export function variablesBehind(context: Context, message: string, service?: string): AssumedVariable[] {
  const { variables, files, facts } = context;
  // This quotes a line of that file, in which Docker fills in nothing.
  if (message.startsWith('invalid env file')) return [];
  const [prefix = '', named = service] = /\bservice(?:s\.| )([\w-]+)(?=[:. ])/.exec(message) ?? [];
  const rest = message.replace(prefix, '');
  const isElsewhere = ([section, name = '']: readonly string[]): boolean =>
    section === 'services' && named !== undefined && named !== name && named !== `${facts.name}_${name}`;
  // Text that is neither trivial nor spelled out in the files can only have come from the variable.
  const isTelltale = (text: string): boolean =>
    text.trim().length > 3 && !/^(true|false)$/.test(text) && !files.some((file) => mentions(file.text, text));
  const isCause = ({ value }: AssumedVariable, { path, text }: VariableUse): boolean => {
    if (isElsewhere(path) || path.some((key, i) => i !== 1 && unexamined.test(key))) return false;
    const quoted = [value, resolvedText(text, variables.values)].filter((each) => mentions(rest, each));
    return quoted.some(isTelltale) || (isAboutKey(rest, path) && (quoted.length > 0 || value.trim() === ''));
  };
  return variables.assumed.filter((variable) => variable.uses.some((use) => isCause(variable, use)));
}
