import { notEmulated, ShellError } from './flow.ts';
import type { Shell } from './state.ts';

/* The options of `set`, which are also those of the shell's command line. */

const letters: Readonly<Record<string, string>> = {
  e: 'errexit',
  u: 'nounset',
  x: 'xtrace',
  f: 'noglob',
  a: 'allexport',
  v: 'verbose',
  n: 'noexec',
  m: 'monitor',
  b: 'notify',
  h: 'hashall',
  B: 'braceexpand',
  C: 'noclobber',
  E: 'errtrace',
  H: 'histexpand',
  k: 'keyword',
  p: 'privileged',
  P: 'physical',
  t: 'onecmd',
  T: 'functrace',
};

export const known = new Set([
  ...Object.values(letters),
  'pipefail',
  'emacs',
  'vi',
  'history',
  'posix',
  'ignoreeof',
  'nolog',
  'interactive-comments',
]);

/** Options that can't be turned on, and those that can't be turned off. */
const alwaysOff = /^(verbose|notify|keyword|privileged|physical|onecmd|functrace|vi|posix|ignoreeof)$/;
export const alwaysOn = /^(braceexpand|emacs|history|histexpand|interactive-comments)$/;

/** Sets an option by its long name. Throws ShellError for an unknown one. */
function setOption(sh: Shell, name: string, on: boolean): void {
  if (!known.has(name)) throw new ShellError(`${name}: invalid option name`, 2);
  if ((on ? alwaysOff : alwaysOn).test(name)) throw notEmulated(`${on ? '-' : '+'}o ${name}`);
  if (on) sh.options.add(name);
  else sh.options.delete(name);
}

/** The first option that doesn't exist. Bash's `set` looks for it before it changes anything. */
export function unknownOption(args: readonly string[]): string | undefined {
  for (let i = 0; /^[-+][^]/.test(args[i] ?? '') && args[i] !== '--'; i++)
    for (const letter of args[i]!.slice(1))
      if (letter === 'o') i++;
      else if (!letters[letter]) return letter;
  return undefined;
}

const invalid = {
  bash: (option: string) => `${option}: invalid option`,
  ash: (option: string) => `illegal option ${option}`,
  dash: (option: string) => `Illegal option ${option}`,
} as const;

/** Parses and sets options of `set` or the shell's command line; returns the words after them. */
export function takeOptions(sh: Shell, args: readonly string[]): { rest: string[]; ended: boolean } {
  let i = 0;
  for (; i < args.length; i++) {
    const word = args[i] ?? '';
    if (word === '--') return { rest: args.slice(i + 1), ended: true };
    if (!/^[-+]./.test(word)) break;
    const on = word.startsWith('-');
    for (const letter of word.slice(1)) {
      if (letter === 'o') setOption(sh, args[++i] ?? '', on);
      else {
        const name = letters[letter];
        if (!name) throw new ShellError(invalid[sh.flavour](word.charAt(0) + letter), 2);
        setOption(sh, name, on);
      }
    }
  }
  return { rest: args.slice(i), ended: false };
}
