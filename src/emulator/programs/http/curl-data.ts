import { Errno, type Process } from '../../host/index.ts';
import type { Co } from '../../sim/index.ts';
import { encodeUtf8 } from '../../sim/utf8.ts';
import type { CurlOptions } from './curl-options.ts';

/* The data of a request: `--data` and its variants. */

/** Encodes a value as an HTML form does. */
const formEncoded = (text: string): string =>
  [...encodeUtf8(text)]
    .map((byte) => {
      const character = String.fromCharCode(byte);
      if (/[\w.~-]/.test(character)) return character;
      return character === ' ' ? '+' : `%${byte.toString(16).toUpperCase().padStart(2, '0')}`;
    })
    .join('');

/** The content of a file, or of standard input for `-`. A file that cannot be read counts as empty. */
function* contentOf(self: Process, options: CurlOptions, path: string, argument = path): Co<string> {
  try {
    return path === '-' ? yield* self.readAll(self.stdin) : self.space.files.readFile(self.resolve(path));
  } catch (error) {
    if (!(error instanceof Errno)) throw error;
    if (!options.has('silent'))
      yield* self.printError(`Warning: Couldn't read data from file "${argument}", this makes an empty POST.\n`);
    return '';
  }
}

/** `--data-urlencode` takes `content`, `=content`, `name=content`, `@file` or `name@file`. */
function* urlEncoded(self: Process, options: CurlOptions, argument: string): Co<string> {
  const [, name = '', sign, rest = argument] = /^(.*?)(=)(.*)/s.exec(argument) ?? /^(.*?)(@)(.*)/s.exec(argument) ?? [];
  const content = sign === '@' ? yield* contentOf(self, options, rest, argument) : rest;
  if (sign === '@' && content === '') return '';
  return `${name === '' ? '' : `${name}=`}${formEncoded(content)}`;
}

function* partOf(self: Process, options: CurlOptions, option: string, argument: string): Co<string> {
  if (option === 'data-urlencode') return yield* urlEncoded(self, options, argument);
  if (option === 'data-raw' || !argument.startsWith('@')) return argument;
  const content = yield* contentOf(self, options, argument.slice(1));
  return option === 'data-binary' || option === 'json' ? content : content.replace(/[\r\n]/g, '');
}

/** All data of a command line, joined; undefined if it has none. */
export function* dataOf(self: Process, options: CurlOptions): Co<string | undefined> {
  let data: string | undefined;
  const given = options.entries(['data', 'data-ascii', 'data-binary', 'data-raw', 'data-urlencode', 'json']);
  for (const [option, argument] of given) {
    const part = yield* partOf(self, options, option, argument);
    data = data === undefined ? part : `${data}${option === 'json' ? '' : '&'}${part}`;
  }
  return data;
}
