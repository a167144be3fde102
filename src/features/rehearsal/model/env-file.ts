/** `NAME=value` with an optional `export` and comment. A quoted value may span several lines. */
const assignment =
  /^[ \t]*(?:export[ \t]+)?(\w+)[ \t]*=(?:[ \t]*(?:'([^']*)'|"((?:[^"\\]|\\[^])*)")[ \t]*(?:#.*)?$|(.*))/gm;

/** The variables in an env file. Quotes and comments work as in a shell, but `$NAME` in a value is not expanded. */
export function variablesIn(text: string): Record<string, string> {
  const matches = text
    .replace(/^\ufeff/, '')
    .replace(/\r\n?/g, '\n')
    .matchAll(assignment);
  return Object.fromEntries(
    [...matches].map(([, name = '', single, double, plain = '']) => [
      name,
      single ?? double?.replace(/\\(["\\$`])/g, '$1') ?? plain.replace(/[ \t]#.*/, '').trim(),
    ]),
  );
}
