/** What stands in place of a hidden value. */
export const leftOut = 'left-out';

/** The smallest file with which a program starts, by the end of the path where a container expects it. */
const smallest: readonly (readonly [path: RegExp, content: string])[] = [
  // Files in these folders are included in the `http` block, where a comment is enough.
  [/(?<!(conf\.d|sites-enabled)\/[^/]*)nginx\.conf$/, 'events {}\nhttp { server { listen 80; } }\n'],
  [/\.json$/, '{}\n'],
  [/haproxy\.cfg$/, 'defaults\n  mode http\nfrontend all\n  bind :80\n'],
  [/\.sh$/, '#!/bin/sh\n'],
];

/** What stands in place of a config's content. */
export const emptyFile = (path: string): string =>
  smallest.find(([pattern]) => pattern.test(path))?.[1] ?? `# ${leftOut}\n`;

/**
 * Numbered placeholders for the values in one lab. Equal values get equal placeholders, so a replay still notices which
 * configs and secrets have changed. Unlike a hash, a number can't be used to guess the value.
 */
export class Placeholders {
  readonly #words = new Map<string, string>();
  /** The secrets of an imported swarm have a placeholder as their content already. */
  readonly #files = new Map([[leftOut, leftOut]]);

  word(value: string): string {
    const word = this.#words.get(value) ?? `${leftOut}-${this.#words.size + 1}`;
    this.#words.set(value, word);
    return word;
  }

  /** @param path where a container expects the file, which determines the placeholder's format */
  file(content: string, path: string): string {
    const n = this.#files.size;
    const suffix = path.endsWith('.json') ? '\n'.repeat(n) : `# ${leftOut}-${n}\n`;
    const file = this.#files.get(content) ?? emptyFile(path) + suffix;
    this.#files.set(content, file);
    return file;
  }

  /** Like `file`, for content in base64. */
  encodedFile(data: string, path: string): string {
    try {
      return this.file(decodeURIComponent(atob(data).replace(/[^]/g, percentEncoded)), path);
    } catch {
      return this.file(data, path); // Not UTF-8 text, so it equals no file of the stack.
    }
  }
}

const percentEncoded = (byte: string): string => `%${byte.charCodeAt(0).toString(16).padStart(2, '0')}`;
