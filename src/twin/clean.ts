/*
 * Replaces what a description of a swarm contains of passwords and other people's data, so that a lab, its link and its
 * file don't contain them either.
 */

/** What stands in place of a value. */
export const leftOut = 'left-out';

/** Texts that tell nothing by themselves, and that programs need as they are. */
const harmless = /^(|true|false|yes|no|on|off)$/i;

/**
 * A variable with another value. Names of services, with a port or without, stay: they are in the description anyway,
 * and programs find each other by them.
 */
export function cleanVariable(variable: string, names: ReadonlySet<string>): string {
  const [, name = '', value = ''] = /^([^=]*)=([^]*)$/.exec(variable) ?? [];
  const [, host = ''] = /^([^:]*)(?::\d{1,5})?$/.exec(value) ?? [];
  if (!variable.includes('=') || harmless.test(value) || names.has(host)) return variable;
  return `${name}=${leftOut}`;
}

const secretName = /pass(word|wd|phrase)?\b|pwd|secret|token|credential|api[-_]?key|access[-_]?key|private[-_]?key/i;
/** `--password=…`, `-p TOKEN …`, and `password: …` within a text. */
const named = new RegExp(`((?:${secretName.source})[\\w-]{0,40}["']?\\s{0,9}[=:]\\s*["']?)[^\\s"',;&]+`, 'gi');
/** The user and password in an address. */
const inAddress = /(\b[a-z][a-z\d+.-]{0,20}:\/\/)[^\s/@"']+@/gi;
/** Hashes of passwords as htpasswd and crypt write them; compose files double the dollar signs. */
const hashes = /\${1,2}(?:apr1|2[abxy]|[156]|y)\${1,2}[^\s"',]+/g;
const keys = /-----BEGIN [A-Z ]+-----[^]*?(?:-----END [A-Z ]+-----|$)/g;

/** A text of which only what looks like a password is replaced. */
export const cleanText = (text: string): string =>
  text
    .replace(keys, leftOut)
    .replace(inAddress, `$1${leftOut}@`)
    .replace(hashes, leftOut)
    .replace(named, `$1${leftOut}`);

/** A list of arguments. The one after `--password` is replaced too. */
export const cleanArguments = (list: readonly string[]): string[] =>
  list.map((each, i) =>
    /^--?[\w-]+$/.test(list[i - 1] ?? '') && secretName.test(list[i - 1] ?? '') && !each.startsWith('-')
      ? leftOut
      : cleanText(each),
  );

/** Labels and options of drivers. */
export const cleanMap = (map: Readonly<Record<string, string>>): Record<string, string> =>
  Object.fromEntries(
    Object.entries(map).map(([key, value]) => [
      key,
      secretName.test(key) && !harmless.test(value) ? leftOut : cleanText(value),
    ]),
  );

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
