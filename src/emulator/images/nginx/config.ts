import type { FileSystem } from '../../host/index.ts';
import { emulatedNames } from './directives.ts';
import { withoutPlaceholder } from '../shared/placeholders.ts';

/* Reads nginx's configuration: directives in blocks, from several files. */

export interface Directive {
  readonly name: string;
  readonly args: readonly string[];
  readonly block?: readonly Directive[];
  /** `/etc/nginx/conf.d/default.conf:3`. */
  readonly place: string;
}

type Source = Pick<FileSystem, 'exists' | 'stat' | 'list' | 'readFile'>;

export type Block = readonly Directive[];

/** A configuration error, with nginx's message. */
export class BadConfiguration extends Error {}

interface Token {
  readonly text: string;
  readonly line: number;
  readonly quoted: boolean;
}

const escapes: Readonly<Record<string, string>> = { t: '\t', n: '\n', r: '\r' };

function tokensOf(text: string): Token[] {
  const found: Token[] = [];
  let line = 1;
  for (const [whole, double, single, mark, bare] of text.matchAll(
    /\s+|#[^\n]*|"((?:\\.|[^"\\])*)"|'((?:\\.|[^'\\])*)'|([{};])|((?:\\.|\$\{[^}]*\}|[^\s;{}\\])+)/g,
  )) {
    const word = double ?? single ?? mark ?? bare;
    const quoted = double !== undefined || single !== undefined;
    if (word !== undefined)
      found.push({
        text: quoted ? word.replace(/\\([tnr"'\\])/g, (_, c: string) => escapes[c] ?? c) : word,
        line,
        quoted,
      });
    line += whole.split('\n').length - 1;
  }
  return found;
}

/** Reads a file and all files that it includes. Throws BadConfiguration. */
export function readConfiguration(files: Source, path: string): Directive[] {
  if (!files.exists(path)) throw new BadConfiguration(`open() "${path}" failed (2: No such file or directory)`);
  if (files.stat(path).kind === 'directory')
    throw new BadConfiguration(`pread() "${path}" failed (21: Is a directory)`);
  return parseConfiguration(files, withoutPlaceholder(files.readFile(path)), (line) => `${path}:${line}`);
}

/** What `nginx -T` prints: each file of a configuration, in the order in which they're read. */
export function dumpConfiguration(files: Source, path: string): string {
  const read = new Set<string>();
  readConfiguration(
    {
      exists: (at) => files.exists(at),
      stat: (at) => files.stat(at),
      list: (at) => files.list(at),
      readFile(at) {
        read.add(at);
        return files.readFile(at);
      },
    },
    path,
  );
  return [...read].map((at) => `# configuration file ${at}:\n${files.readFile(at)}\n`).join('');
}

/** Parses directives, and reads the files that they include. Throws BadConfiguration. */
export function parseConfiguration(files: Source, text: string, placeOf: (line: number) => string): Directive[] {
  const tokens = tokensOf(text);
  let at = 0;
  const block = (inside: boolean): Directive[] => {
    const found: Directive[] = [];
    for (;;) {
      const words: string[] = [];
      for (let token = tokens[at]; ; token = tokens[++at]) {
        // nginx names the line on which a directive ends.
        const place = placeOf(token?.line ?? tokens.at(-1)?.line ?? 1);
        if (!token) {
          if (words.length === 0 && !inside) return found;
          throw new BadConfiguration(
            `unexpected end of file, expecting ${words.length > 0 ? '";" or "}"' : '"}"'} in ${place}`,
          );
        }
        if (token.quoted || !/^[{};]$/.test(token.text)) {
          words.push(token.text);
          continue;
        }
        const [name = '', ...args] = words;
        at++;
        if (token.text === '}') {
          if (words.length > 0) throw new BadConfiguration(`unexpected "}" in ${place}`);
          if (!inside) throw new BadConfiguration(`unexpected "}" in ${place}`);
          return found;
        }
        if (words.length === 0) throw new BadConfiguration(`unexpected "${token.text}" in ${place}`);
        if (token.text === '{') found.push({ name, args, block: block(true), place });
        else if (name === 'include') found.push(...included(files, args[0] ?? '', place));
        else found.push({ name, args, place });
        break;
      }
    }
  };
  return block(false);
}

function included(files: Source, pattern: string, place: string): Directive[] {
  const full = pattern.startsWith('/') ? pattern : `/etc/nginx/${pattern}`;
  const folder = full.slice(0, full.lastIndexOf('/'));
  const name = full.slice(folder.length + 1);
  // Content types are built in (answer.ts), and parameters for other servers have no effect.
  if (/^(mime\.types|(fastcgi|scgi|uwsgi)_params)$/.test(name) && !files.exists(full)) return [];
  if (!name.includes('*')) {
    if (files.exists(full)) return readConfiguration(files, full);
    throw new BadConfiguration(`open() "${full}" failed (2: No such file or directory) in ${place}`);
  }
  const matching = new RegExp(`^${name.replace(/[.+]/g, '\\$&').replaceAll('*', '.*')}$`);
  const names = files.exists(folder) ? files.list(folder).filter((each) => matching.test(each)) : [];
  return names.sort().flatMap((each) => readConfiguration(files, `${folder}/${each}`));
}

/**
 * The directives with a name in the first of these blocks that has any, which is how nginx inherits them. Pass the
 * innermost block first.
 */
export function all(name: string, ...blocks: readonly Block[]): Directive[] {
  if (!emulatedNames.has(name)) throw new Error(`directives.ts does not list ${name} as emulated`);
  return blocks.map((block) => block.filter((each) => each.name === name)).find((found) => found.length > 0) ?? [];
}

/** The last one of `all`. */
export const find = (name: string, ...blocks: readonly Block[]): Directive | undefined => all(name, ...blocks).at(-1);

/** The directives of a block and of all blocks in it. */
export const descendants = (block: Block): Directive[] =>
  block.flatMap((each) => [each, ...descendants(each.block ?? [])]);
