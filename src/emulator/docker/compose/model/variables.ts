import type { Lookup } from '../../compose-file/interpolate.ts';
import { Failure } from '../../failure.ts';
import type { Path } from './types.ts';

/* Variables as `docker compose` reads them. Unlike `docker stack`, it knows `${A:+word}` and variables within words. */

/** A `${` that begins no valid reference. */
class InvalidTemplate extends Error {}

/** The position of the `}` that closes the `${` at `start`; -1 if there is none. */
function closingBrace(text: string, start: number): number {
  let depth = 0;
  for (let at = start; at < text.length; at++)
    if (text[at] === '{') depth++;
    else if (text[at] === '}' && --depth === 0) return at;
  return -1;
}

/** A variable of an env file. */
interface Assignment {
  readonly value: string;
  /** What follows the equals sign, with its quotes and variables; null for a name that stands alone. */
  readonly written: string | null;
}

const normalized = (content: string): string => content.replace(/^\ufeff/, '').replaceAll('\r\n', '\n');

export class Variables {
  readonly #lookup: Lookup;
  readonly #warn: (message: string) => void;

  /** @param warn called for each use of a variable that is not set */
  constructor(lookup: Lookup, warn: (message: string) => void) {
    this.#lookup = lookup;
    this.#warn = warn;
  }

  /** Interpolates the text at a path of a Compose file. Throws Failure. */
  interpolate(text: string, path: Path = []): string {
    try {
      return this.#substitute(text);
    } catch (error) {
      const place = path.map((step) => (typeof step === 'number' ? '[]' : step)).join('.');
      if (error instanceof Failure) throw new Failure(`error while interpolating ${place}: ${error.message}`);
      if (!(error instanceof InvalidTemplate)) throw error;
      throw new Failure(
        `invalid interpolation format for ${place}.\nYou may need to escape any $ with another $.\n${error.message}`,
      );
    }
  }

  /**
   * The variables of an env file, whose values may be quoted and may use earlier variables. Throws Failure.
   *
   * @param earlier looks in the files before it
   */
  readEnvFile(path: string, content: string, earlier?: Lookup): Map<string, Assignment> {
    const found = new Map<string, Assignment>();
    const scope = new Variables((name) => this.#lookup(name) ?? found.get(name)?.value ?? earlier?.(name), this.#warn);
    const text = normalized(content);
    const entry =
      /^[ \t]*(?:export[ \t]+)?([^#\s][^=:\n]*)(?:[=:][ \t]*("(?:\\[^]|[^"\\])*"|'(?:\\[^]|[^'\\])*'|.*))?/gm;
    for (const { 0: line, 1: key = '', 2: raw, index } of text.matchAll(entry)) {
      const name = key.trim();
      const invalid = (why: string): Failure =>
        new Failure(`failed to read ${path}: line ${text.slice(0, index).split('\n').length}: ${why}`);
      const odd = /[^\p{L}\p{N}\s_.[\]-]/u.exec(name)?.[0];
      if (odd !== undefined)
        throw invalid(
          `unexpected character ${JSON.stringify(odd)} in variable name ${JSON.stringify(line.trimStart().split('\n')[0])}`,
        );
      if (name.includes(' ')) throw invalid('key cannot contain a space');
      if (raw !== undefined && /^["']/.test(raw) && !/^(["'])[^]*\1$/.test(raw))
        throw invalid(`unterminated quoted value ${raw}`);
      try {
        const value = raw === undefined ? this.#lookup(name) : scope.#unquote(raw);
        if (value !== undefined) found.set(name, { value, written: raw ?? null });
      } catch (error) {
        if (error instanceof InvalidTemplate)
          throw new Failure(`failed to read ${path}: Invalid template: ${JSON.stringify(error.message)}`);
        throw error instanceof Failure ? new Failure(`failed to read ${path}: ${error.message}`) : error;
      }
    }
    return found;
  }

  /** The variables of an env file with `format: raw`, whose values are taken as they are. */
  readRawEnvFile(content: string): Map<string, Assignment> {
    const found = new Map<string, Assignment>();
    for (const [, name = '', raw] of normalized(content).matchAll(/^[ \t]*([^#\s=][^=\n]*)(?:=(.*))?/gm)) {
      const value = raw ?? this.#lookup(name);
      if (value !== undefined) found.set(name, { value, written: raw ?? null });
    }
    return found;
  }

  #unquote(raw: string): string {
    if (raw.startsWith("'")) return raw.slice(1, -1).replaceAll("\\'", "'");
    if (!raw.startsWith('"')) return this.#substitute(raw.replace(/ #.*/, '').trimEnd());
    const escapes: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', $: '$$', '"': '"', '\\': '\\' };
    return this.#substitute(raw.slice(1, -1).replace(/\\(.)/g, (whole, letter: string) => escapes[letter] ?? whole));
  }

  #substitute(text: string): string {
    let result = '';
    let rest = text;
    for (let at = rest.indexOf('$'); at >= 0; at = rest.indexOf('$')) {
      result += rest.slice(0, at);
      rest = rest.slice(at);
      const [plain = '', name] = /^\$(?:\$|([a-z_]\w*))?/i.exec(rest) ?? [];
      const end = rest.startsWith('${') ? closingBrace(rest, 1) : undefined;
      if (end === -1) throw new InvalidTemplate(text);
      const reference = end === undefined ? name : rest.slice(2, end);
      result += reference === undefined ? '$' : this.#valueOf(reference, text);
      rest = rest.slice(end === undefined ? plain.length : end + 1);
    }
    return result + rest;
  }

  /** The value of `NAME`, `NAME:-default`, `NAME:+alternative` or `NAME:?error`. */
  #valueOf(reference: string, text: string): string {
    const [, name, colon, operator, word = ''] = /^([a-z_]\w*)(?:(:?)([-+?])(.*))?$/is.exec(reference) ?? [];
    if (name === undefined) throw new InvalidTemplate(text);
    const value = this.#lookup(name);
    // With a colon, an empty variable counts as unset.
    const isSet = value !== undefined && (value !== '' || colon !== ':');
    if (operator === '+') return isSet ? this.#substitute(word) : '';
    if (isSet) return value;
    if (operator === '-') return this.#substitute(word);
    if (operator === '?')
      throw new Failure(`required variable ${name} is missing a value${word && `: ${this.#substitute(word)}`}`);
    this.#warn(`The "${name}" variable is not set. Defaulting to a blank string.`);
    return '';
  }
}
