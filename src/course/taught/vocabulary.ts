import { changed, clients, declare, groups, rootFlags, top, type Flag } from '../../lab/rules/command-tables.ts';
import { parseDocker } from '../../shell/docker.ts';

interface KnownFlag extends Pick<Flag, 'name' | 'short'> {
  /** Its name, or that of the flag for which it's another or an old name. */
  readonly usual: string;
}

interface KnownCommand {
  /** The one name for all of its aliases. */
  readonly name: string;
  readonly flags: readonly KnownFlag[];
}

/** The commands of `docker`, by each name that `parseDocker` may give them. The empty name is `docker` itself. */
export type Vocabulary = ReadonlyMap<string, KnownCommand>;

/**
 * Reads the emulator's tables, with the flags of every client that a lab can have. The site's renderer has no emulator,
 * and gets the result from `virtual:emulated`.
 */
export async function loadVocabulary(): Promise<Vocabulary> {
  const inAllClients = (table: Parameters<typeof changed>[0], path: string): KnownFlag[] =>
    Object.values(clients)
      .flatMap(({ flags }) => declare(changed(table, flags[path])))
      .map(({ name, short, note }) => ({ name, short, usual: /^[=~]./.test(note) ? note.slice(1) : name }));
  const vocabulary = new Map<string, KnownCommand>([['', { name: '', flags: inAllClients(rootFlags, '') }]]);
  for (const [group, entry] of Object.entries({ ...groups, top })) {
    const { specs } = typeof entry === 'function' ? (await entry()).group : entry;
    const nameOf = (word: string): string => parseDocker(group === 'top' ? [word] : [group, word]).name;
    for (const [word, { flags: table, aliases = [] }] of Object.entries(specs)) {
      const name = nameOf(word);
      const own = inAllClients(typeof table === 'function' ? (await table()).flags : table, `${group} ${word}`);
      // `build` is a command of both `image` and `buildx`.
      const flags = [...(vocabulary.get(name)?.flags ?? []), ...own];
      for (const alias of [word, ...aliases]) vocabulary.set(nameOf(alias), { name, flags });
    }
  }
  return vocabulary;
}
