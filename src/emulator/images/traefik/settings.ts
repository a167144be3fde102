import { Errno, type Process } from '../../host/index.ts';
import { isPlaceholder } from '../shared/placeholders.ts';
import { decode, entry, fileEntries, flagEntries, typeAt, withKnownRoot, type Entry } from './decode.ts';
import { staticOptions } from './known-options.ts';
import { BadOption, type Options, type Unsupported } from './options.ts';
import { removedOptions } from './removed-options.ts';
import { releaseOf } from './schema.ts';
import { restrictsAccess, TRANSLATED_TO, translateFlags } from './version-1.ts';

/** Traefik's static configuration. */
export interface Settings {
  readonly version: string;
  /** The minor release, as `releaseOf` numbers it. */
  readonly release: number;
  readonly options: Options;
  /** Where the options came from, as Traefik 2 logs it. */
  readonly source: string | undefined;
  readonly unsupported: readonly Unsupported[];
  /** Where the emulator starts although Traefik would not. */
  readonly notices: readonly string[];
  /** The domain in the default rules of Traefik 1. */
  readonly domain: string;
}

/** Traefik 3 found options that it no longer has. */
export class RemovedOptions extends BadOption {
  readonly reasons: readonly string[];
  /** Where it found them, as it logs it. */
  readonly loader: string;

  constructor(reasons: readonly string[], loader: string, release: number) {
    super(`incompatible deprecated ${release < 305 ? 'static' : 'install configuration'} option found`);
    this.reasons = reasons;
    this.loader = loader;
  }
}

/** What remains of an option whose value is a placeholder: it still turns on its section, such as a provider. */
function sectionOf(path: Entry[0], release: number): Entry[] {
  const section = path.slice(0, -1);
  const own = [path, section].find((each) => typeAt(each, release) === 'optional section');
  return own ? [[own, 'true']] : [];
}

/** The first static configuration file that exists. */
function findFile(self: Process, given: string | undefined): string | undefined {
  const bases = ['/etc/traefik', `${self.env.get('HOME') ?? ''}/.config`, '.'];
  const usual = bases.flatMap((base) => ['toml', 'yaml', 'yml'].map((extension) => `${base}/traefik.${extension}`));
  return [...(given ? [given] : []), ...usual]
    .map((path) => self.resolve(path))
    .find((path) => self.space.files.exists(path));
}

/** Reads a file that an option names. Throws BadOption with Go's message. */
export function readNamedFile(self: Process, path: string): string {
  try {
    return self.space.files.readFile(self.resolve(path));
  } catch (error) {
    if (!(error instanceof Errno)) throw error;
    throw new BadOption(`${error.code === 'EISDIR' ? 'read' : 'open'} ${path}: ${error.message.toLowerCase()}`);
  }
}

function version1(self: Process, version: string, words: readonly string[]): Settings {
  const { entries, unsupported, domain } = translateFlags(words);
  const file = findFile(self, /^--configfile=(.*)$/im.exec(words.join('\n'))?.[1]);
  const text = file !== undefined && self.space.files.stat(file).kind === 'file' ? readNamedFile(self, file) : '';
  const blocks = restrictsAccess.test(text.replace(/#.*/g, ''));
  return {
    version,
    release: releaseOf(version),
    options: decode(entries, staticOptions, TRANSLATED_TO),
    source: undefined,
    unsupported: [...unsupported, ...(file === undefined ? [] : [{ name: `the file ${file} of Traefik 1`, blocks }])],
    notices: [],
    domain,
  };
}

/**
 * Reads the static configuration from a file, or else from flags, or else from variables: Traefik uses only the first
 * source that it finds. Throws BadOption.
 *
 * @param words the command line after the program and its subcommand
 */
export function readSettings(self: Process, version: string, words: readonly string[]): Settings {
  const release = releaseOf(version);
  if (release < 200) return version1(self, version, words);
  const notices: string[] = [];
  const refuseRemoved = (entries: readonly Entry[], early: string, late: string): void => {
    const reasons = removedOptions(entries, release);
    if (reasons.length > 0) throw new RemovedOptions(reasons, release < 305 ? early : late, release);
  };
  const from = (source: string | undefined, entries: readonly Entry[], context: string): Settings => {
    try {
      const options = decode(entries, staticOptions, release);
      return { version, release, options, source, unsupported: options.unsupported, notices, domain: '' };
    } catch (error) {
      throw error instanceof BadOption ? new BadOption(context + error.message) : error;
    }
  };
  const given = (name: string, [path, value]: Entry): Entry[] => {
    if (!String(value).split(',').some(isPlaceholder)) return [[path, value]];
    notices.push(`the value of ${name} was left out of this lab, so Swarmbox goes on without it`);
    return sectionOf(path, release);
  };

  const flagNames = words.map((word) => entry(word.replace(/^--?|=.*/gs, ''), ''));
  refuseRemoved(flagNames, 'FLAG', 'args');
  const flags = flagEntries(words, release).flatMap((flag) => given(`--${flag[0].join('.')}`, flag));
  const file = findFile(self, flags.find(([path]) => /^configfile$/i.test(path.join('.')))?.[1] as string | undefined);
  const inFile = file === undefined ? [] : fileEntries(file, readNamedFile(self, file));
  refuseRemoved(inFile, 'FILE', 'file');
  const variables = [...self.env].flatMap(([name, value]) =>
    name.startsWith('TRAEFIK_') ? given(name, [name.toLowerCase().split('_').slice(1), value]) : [],
  );
  refuseRemoved(variables, 'ENV', 'env');

  if (file !== undefined && inFile.length > 0) {
    const known = withKnownRoot(inFile, staticOptions, release);
    if (known.length === 0) throw new BadOption(`no valid configuration found in file: ${file}`);
    return from(`file: ${file}`, known, '');
  }
  // Rehearsals and copies of swarms put an empty file in place of one that they were not given.
  if (file !== undefined) notices.push(`${file} is empty: Traefik would not start, but Swarmbox goes on without it`);
  if (flags.length > 0) return from('flags.', flags, 'failed to decode configuration from flags: ');
  const known = withKnownRoot(variables, staticOptions, release);
  const source = known.length > 0 ? 'environment variables.' : undefined;
  return from(source, known, 'failed to decode configuration from environment variables: ');
}
