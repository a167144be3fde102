import type { Process } from '../../host/index.ts';
import { isBusybox } from './busybox.ts';
import { Exit, Failure, NotEmulated } from './failure.ts';
import lists from './real-options.json' with { type: 'json' };

/* Decides what happens to an option that a program doesn't declare. It's only loaded when somebody types one. */

const realOptions: Readonly<Record<string, string>> = lists;

/** The first line of `--version` on Debian 12, where `%` is the program's name. Scripts use it to test for a program. */
const versions: readonly (readonly [programs: string, line: string])[] = [
  [
    `arch base64 basename cat chgrp chmod chown comm cp cut date df dirname du env fold groups head id install ln ls md5sum
    mkdir mktemp mv nl nohup nproc paste printenv readlink realpath rm rmdir seq sha256sum shuf sleep sort stat sync tac
    tail tee timeout touch tr truncate tty uname uniq wc who whoami yes`,
    '% (GNU coreutils) 9.1',
  ],
  ['cmp diff', '% (GNU diffutils) 3.8'],
  ['find xargs', '% (GNU findutils) 4.9.0'],
  ['egrep fgrep grep', 'grep (GNU grep) 3.8'],
  ['free pgrep pkill ps sysctl uptime watch', '% from procps-ng 4.0.2'],
  ['column dmesg flock last more nsenter prlimit rev su whereis', '% from util-linux 2.38.1'],
  ['apt apt-cache apt-get apt-mark', 'apt 2.6.1 (amd64)'],
  ['envsubst', '% (GNU gettext-runtime) 0.21'],
  ['gzip', '% 1.12'],
  ['sed', '% (GNU sed) 4.9'],
  ['tar', '% (GNU tar) 1.34'],
  ['wget', 'GNU Wget 1.21.3 built on linux-gnu.'],
];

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
  // Many programs let `--no-` turn any option off, without listing both forms.
  const opposite = option.startsWith('--no-') ? option.replace('no-', '') : option.replace('--', '--no-');
  if (/^(apt|git|wget)/.test(command) && real?.includes(opposite)) real.push(option);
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
  const version = isBusybox(self) ? undefined : versions.find(([names]) => names.split(/\s+/).includes(command));
  if (name === '--version' && version) throw new Exit(`${version[1].replace('%', command)}\n`, 0);
  throw new NotEmulated(`option ${name}`, undefined, status);
}
