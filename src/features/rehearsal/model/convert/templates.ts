/* Texts with `${VARIABLES}`, as Compose files have them. */

export const escaped = (text: string): string => text.replaceAll('$', '$$$$');

export const namesIn = (text: string): string[] =>
  [...text.replaceAll('$$', '').matchAll(/\$\{?([a-z_]\w*)/gi)].map(([, name]) => name!);

export const withNames = (text: string, rename: (name: string) => string): string =>
  text.replace(/\$\$|(\$\{?)([a-z_]\w*)/gi, (whole, start?: string, name?: string) =>
    name ? start! + rename(name) : whole,
  );

/** What a reader learns from a text without its variables: their defaults, and what is between them. */
export const shownBy = (text: string): string =>
  text.replace(/\$\$|\$\{\w+(?::?-([^}]*)|:?\?[^}]*)?\}|\$\w+/g, (whole, fallback?: string) =>
    whole === '$$' ? '$' : (fallback ?? ''),
  );

/** The ways to split a written text into the values of its long form: whole, as `KEY=value`, `80:80` or a command. */
export const splitsOf = (text: string): string[][] => [
  [text],
  [text.slice(text.indexOf('=') + 1)],
  text.replace(/\/(tcp|udp)$/, '').match(/(?:\$\{[^}]*\}|[^:])+/g) ?? [],
  (text.match(/(?:\$\{[^}]*\}|"[^"]*"|'[^']*'|\S)+/g) ?? []).map((word) =>
    word.replace(/"([^"]*)"|'([^']*)'/g, '$1$2'),
  ),
];

/**
 * A word that a shell expands to the same as Compose does, whose notation is the shell's. Undefined if a default has
 * characters on which shells disagree.
 */
export function shellTemplate(text: string): string | undefined {
  let [word, depth] = ['', 0];
  for (const [token] of text.matchAll(/\$\$|\$\{[a-z_]\w*|\$[a-z_]\w*|[^]/gi)) {
    if (depth > 0 && /^(\$\$|[$"'`\\{~\n])$/.test(token)) return undefined;
    if (token.startsWith('${')) depth++;
    else if (token === '}' && depth > 0) depth--;
    word += /^(\$\$|[$"`\\])$/.test(token) ? `\\${token[0]!}` : token;
  }
  return `"${word}"`;
}
