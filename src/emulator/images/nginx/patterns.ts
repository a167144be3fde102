import { BadConfiguration, type Directive } from './config.ts';
import { ServerPattern } from '../shared/server-pattern.ts';

/** Compiles a regular expression of a directive. Throws BadConfiguration. */
export function patternOf(source: string, ignoreCase: boolean, { place }: Pick<Directive, 'place'>): ServerPattern {
  try {
    return new ServerPattern(source, ignoreCase);
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    throw new BadConfiguration(
      /Unterminated group/i.test(error.message)
        ? `pcre2_compile() failed: missing closing parenthesis in "${source}" in ${place}`
        : `the regular expression "${source}" is invalid, or its syntax is not emulated by Swarmbox, in ${place}`,
    );
  }
}

/** The words of an `if`: `$a`, `-f PATH` or `$a OPERATOR VALUE`. Undefined if it is no valid condition. */
export function conditionOf({ args }: Directive): string[] | undefined {
  const words = [...args];
  if (!words[0]?.startsWith('(') || !words.at(-1)?.endsWith(')')) return undefined;
  if (words[0] === '(') words.shift();
  else words[0] = words[0].slice(1);
  const last = words.pop() ?? '';
  if (last !== ')') words.push(last.slice(0, -1));
  const [first = '', operator = ''] = words;
  if (words.length === 2) return /^!?-[fdex]$/.test(first) ? words : undefined;
  const isValid = words.length === 1 || (words.length === 3 && /^!?(=|~\*?)$/.test(operator));
  return isValid && first.startsWith('$') ? words : undefined;
}
