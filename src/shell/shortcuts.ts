import { wordListsIn } from './simple-commands.ts';
import { tokenize } from './tokens.ts';

/** The aliases and functions that a user has defined, each as the body of a function. */
export type Shortcuts = Map<string, string>;

/** Shortcuts that all call each other would take factorial time without a limit. */
const maxDepth = 4;

const functionDefinition = /(?<![\w-])(?:function +([\w-]+) *(?:\(\))?|([\w-]+) *\(\))\s*\{([^]*?[;&\n]) *\}/g;

/**
 * Adds the definitions in a command line to `shortcuts`. Returns the line without its function definitions, followed by
 * the bodies of the shortcuts that it calls, directly or through other shortcuts.
 *
 * @param callers the shortcuts that are being expanded, whose recursive calls aren't followed
 */
export function expandShortcuts(line: string, shortcuts: Shortcuts, callers: readonly string[] = []): string {
  const rest = line.replace(functionDefinition, (_, keyworded: string | undefined, plain: string, body: string) => {
    shortcuts.set(keyworded ?? plain, body);
    return '';
  });
  const called = wordListsIn(tokenize(rest)).flatMap((words) => {
    const [name = '', ...args] = /^(do|then|else)$/.test(words[0] ?? '') ? words.slice(1) : words;
    for (const arg of name === 'alias' ? args : []) {
      const [, alias, value] = /^([^=]+)=(.*)/s.exec(arg) ?? [];
      if (alias) shortcuts.set(alias, `${value} "$@"`);
    }
    const quoted = args.map((arg) => JSON.stringify(arg));
    const body = shortcuts.get(name);
    if (body === undefined || callers.includes(name) || callers.length === maxDepth) return [];
    const withArgs = body.replace(/("?)\$(?:[@*]|(\d))\1/g, (_, _quote, n?: string) =>
      n ? (quoted[Number(n) - 1] ?? '') : quoted.join(' '),
    );
    return expandShortcuts(withArgs, shortcuts, [...callers, name]);
  });
  return [rest, ...called].join('\n');
}
