/*
 * Finds the position of a mistake in JSON, which authors need. The errors of JSON.parse differ between browsers, and
 * some lack the position.
 */

const token =
  /\s*(?:([{}[\],:])|"(?:[^"\\\u0000-\u001f]|\\(?:["\\/bfnrt]|u[\da-fA-F]{4}))*"|(-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?|true|false|null)(?![\w.]))/y;

/** The expected token: a value, the end of a value, or the name of a member. */
type Expected = 'value' | 'end' | 'name';

/** Describes the first mistake in a JSON text with its line and column; undefined where there is none. */
export function syntaxMistake(text: string): string | undefined {
  const open: string[] = [];
  let expected: Expected | 'colon' | 'first' | 'firstName' = 'value';
  let at = 0;
  for (;;) {
    token.lastIndex = at;
    const found = token.exec(text);
    if (!found) break;
    const sign = found[1] ?? (found[2] === undefined ? 'text' : 'value');
    const next = follow(sign, expected, open);
    if (!next) break;
    [expected, at] = [next, token.lastIndex];
  }
  const rest = text.slice(at).trimStart();
  if (rest === '' && expected === 'end' && open.length === 0) return undefined;
  const before = text.slice(0, text.length - rest.length);
  const where = `line ${before.split('\n').length}, column ${before.length - before.lastIndexOf('\n')}`;
  return `${where}: ${explain(rest, before)}`;
}

function follow(
  sign: string,
  expected: string,
  open: string[],
): Expected | 'colon' | 'first' | 'firstName' | undefined {
  const value = expected === 'value' || expected === 'first';
  const inside = open.at(-1);
  switch (sign) {
    case '{':
    case '[':
      if (!value) return undefined;
      open.push(sign);
      return sign === '{' ? 'firstName' : 'first';
    case '}':
    case ']':
      if (inside !== (sign === '}' ? '{' : '[')) return undefined;
      if (expected !== 'end' && expected !== (sign === '}' ? 'firstName' : 'first')) return undefined;
      open.pop();
      return 'end';
    case ',':
      return expected === 'end' && inside ? (inside === '{' ? 'name' : 'value') : undefined;
    case ':':
      return expected === 'colon' ? 'value' : undefined;
    case 'text':
      if (expected === 'name' || expected === 'firstName') return 'colon';
  }
  return value ? 'end' : undefined;
}

function explain(rest: string, before: string): string {
  if (rest === '') return 'the text ends too early';
  if (/^[\u2018-\u201f\u00ab\u00bb']/.test(rest)) return `${rest[0]} is no quotation mark of JSON: use "`;
  if (/^\/[/*]/.test(rest)) return 'JSON has no comments';
  if (/^[}\]]/.test(rest) && before.trimEnd().endsWith(',')) return `a comma before ${rest[0]}`;
  if (rest.startsWith('"')) {
    const line = /^"(?:[^"\\\n]|\\.)*/.exec(rest)![0];
    if (rest[line.length] !== '"') return 'a text must end in the line in which it begins: write \\n for a new line';
  }
  return `unexpected ${JSON.stringify(rest.slice(0, 12))}`;
}
