import type { Process } from '../../host/index.ts';
import { isBusybox } from './busybox.ts';
import { Exit, Failure, NotEmulated } from './failure.ts';
import lists from './real-options.json' with { type: 'json' };

/* Decides what happens to an option that a program doesn't declare. It's only loaded when somebody types one. */

const realOptions: Readonly<Record<string, string>> = lists;

/** How a program treats its command line. */
export interface Manner {
  /** Its name in real-options.json, such as `git log`. By default, the name that it was called by. */
  readonly command?: string;
  /** The exit status after a wrong or refused option. By default 1. */
  readonly status?: number;
  /** The error for an option that the real program lacks, given as `-x` or `--name`. By default that of getopt(3). */
  readonly invalid?: (option: string) => Error;
  /** Whether long options must be written in full. */
  readonly exact?: boolean;
}

/**
 * Returns the declared option that `option` abbreviates. Otherwise, throws what ends the program. Without a list of the
 * real program's options, nothing is called invalid.
 */
export function resolve(
  self: Process,
  option: string,
  declared: readonly string[],
  { command, status, invalid, exact }: Manner & { readonly command: string },
): string {
  const isLong = option.startsWith('--');
  // BusyBox's help leaves out most of its long options.
  const applet = isBusybox(self) && !isLong ? realOptions[`busybox ${command}`] : undefined;
  const real = (applet ?? realOptions[command])?.split(' ');
  const known = [...new Set([...declared, ...(real ?? [option]), '--help'])];
  const meant = known.includes(option) ? [option] : known.filter((name) => isLong && !exact && name.startsWith(option));
  const [name] = meant;
  const misuse = (text: string): Failure =>
    new Failure(`${text}\nTry '${command} --help' for more information.`, status);
  if (name === undefined)
    throw (
      invalid?.(option) ?? misuse(isLong ? `unrecognized option '${option}'` : `invalid option -- '${option.slice(1)}'`)
    );
  // The lists don't say which names are synonyms, so we can't tell whether the real program finds this ambiguous.
  if (meant.length > 1) throw new NotEmulated(`the abbreviation ${option}`, `Write ${meant.join(' or ')}.`, status);
  if (declared.includes(name)) return name;
  if (name === '--help')
    throw new Exit(`Swarmbox emulates these options of ${command}: ${declared.join(' ') || 'none'}\n`, 0);
  throw new NotEmulated(`option ${name}`, undefined, status);
}
