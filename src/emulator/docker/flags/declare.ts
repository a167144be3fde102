import { settingWarning } from '../../text/limits.ts';

/** What there is to say of a flag besides its help. */
export interface Details {
  /** Empty for flags that help does not show. */
  readonly help: string;
  /**
   * What it does less than in Docker, which its command then says in one line. `none`: it's read, checked and shown by
   * inspect, but changes nothing in what runs. `unenforced`: a container reports the limit too. `refused`: the command fails.
   * A flag that can't make a difference in a lab, such as `--isolation`, needs none of these.
   */
  readonly effect?: 'none' | 'unenforced' | 'refused';
  /** The values that ask for what happens anyway, and so need no warning. */
  readonly harmless?: RegExp;
  /**
   * Why help does not show it: it needs a `windows` or `experimental` engine, it is another name of a flag (`=network`), an
   * old one (`~timeout`), or has no effect any more (`hidden`).
   */
  readonly note?: string;
  /** The end of the notice that using it prints. */
  readonly deprecation?: string;
  /** The oldest version of the API that has it. With an older engine, it's hidden and rejected. */
  readonly needsApi?: string;
}

/**
 * The flags of a command, written as its help shows them, such as `-p, --publish port`. Beside each is its help; a text alone
 * belongs to a flag that works as in Docker. The site and docs/reference/emulator/emulated.md say the same of it.
 */
export type FlagTable = Readonly<Record<string, string | Details>>;

export const withoutEffect = (help: string, harmless = /^(false|default|0|)$/): Details => ({
  help,
  effect: 'none',
  harmless,
});
export const unenforced = (help: string): Details => ({ help, effect: 'unenforced', harmless: /^(0|-1)$/ });
/** For `--platform`: a lab's hosts and images have only one. */
export const forOtherPlatforms = (help: string): Details => withoutEffect(help, /^(linux|(linux\/)?(amd64|x86_64))?$/);
export const refused = (help: string): Details => ({ help, effect: 'refused' });
export const deprecated = (deprecation: string): Details => ({ help: '', deprecation });
export const hidden = (note: string): Details => ({ help: '', note });

/** The line that a value of a flag or key calls for, if any. */
export const warningAbout = (name: string, { effect, harmless }: Details, text: string): string | undefined =>
  effect === undefined || effect === 'refused' || harmless?.test(text) ? undefined : settingWarning(name, effect);

/** A flag as the parser knows it. */
export interface Flag extends Details {
  readonly note: string;
  readonly name: string;
  readonly short: string;
  /** `bool` for one without a value. */
  readonly type: string;
}

export function declare(table: FlagTable = {}): Flag[] {
  return Object.entries(table).map(([written, said]) => {
    const [, short = '', name = '', type = 'bool'] = /^(?:-(.), )?--(\S+)(?: (\S+))?$/.exec(written) ?? [];
    return { name, short, type, note: '', ...(typeof said === 'string' ? { help: said } : said) };
  });
}

/** A table with some flags added or replaced. */
export function changed(table: FlagTable = {}, changes: FlagTable | undefined): FlagTable {
  if (!changes) return table;
  const names = Object.keys(changes).map(nameIn);
  return merged(Object.fromEntries(Object.entries(table).filter(([each]) => !names.includes(nameIn(each)))), changes);
}

const nameIn = (written: string): string => written.replace(/^.*--/, '').replace(/ .*/, '');

/** Several tables as one, in the order in which help shows flags. */
export function merged(...tables: readonly FlagTable[]): FlagTable {
  const all = tables.flatMap((table) => Object.entries(table).map((entry) => [nameIn(entry[0]), entry] as const));
  return Object.fromEntries(all.sort(([a], [b]) => (a < b ? -1 : 1)).map(([, entry]) => entry));
}
