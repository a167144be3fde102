/** A mistake in an expression, or a part of the language that is not emulated. */
export class QueryError extends Error {}

export interface Token {
  readonly kind: 'name' | 'number' | 'text' | 'sign' | 'end';
  readonly text: string;
  /** Of a number, or of a duration in seconds. */
  readonly value: number;
  readonly at: number;
}

const units: Readonly<Record<string, number>> = {
  ms: 0.001,
  s: 1,
  m: 60,
  h: 3600,
  d: 86_400,
  w: 604_800,
  y: 31_536_000,
};

/** The seconds of `1h30m`; undefined for another text. Units come in falling order, each once. */
export function durationOf(text: string): number | undefined {
  if (text === '' || !/^(\d+y)?(\d+w)?(\d+d)?(\d+h)?(\d+m(?!s))?(\d+s)?(\d+ms)?$/.test(text)) return undefined;
  return [...text.matchAll(/(\d+)([a-z]+)/g)].reduce(
    (sum, [, count, unit = '']) => sum + Number(count) * (units[unit] ?? 0),
    0,
  );
}

/** A duration as Prometheus writes it: `1m30s`. */
export function durationText(seconds: number): string {
  let rest = Math.round(seconds * 1000);
  let text = '';
  for (const [unit, size] of Object.entries(units).reverse()) {
    const each = size * 1000;
    // Years and weeks are only used where nothing is left over: 90d is easier to read than 12w6d.
    if (rest < each || ('yw'.includes(unit) && rest % each !== 0)) continue;
    text += `${Math.floor(rest / each)}${unit}`;
    rest %= each;
  }
  return text || '0s';
}

const patterns = [
  // Whatever begins like a number must be one: `numberOf` checks it.
  ['number', /0x\w+|\.?\d(?:e[+-]\d|[\w.])*/iy],
  ['name', /[a-z_:][\w:]*/iy],
  ['text', /"(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)*'|`[^`]*`/y],
  ['sign', /=~|!~|[=!<>]=|[-+*/%^<>=(){}[\],:@]/y],
] as const;

const escapes: Readonly<Record<string, string>> = { a: '\x07', b: '\b', f: '\f', n: '\n', r: '\r', t: '\t', v: '\v' };

/** The text in quotes, with Go's escapes. */
function unquoted(text: string, fail: (words: string) => QueryError): string {
  const inner = text.slice(1, -1);
  if (text.startsWith('`')) return inner;
  return inner.replace(
    /\\(x[\da-fA-F]{2}|u[\da-fA-F]{4}|U00(?:0[\da-fA-F]|10)[\da-fA-F]{4}|[0-3][0-7]{2}|.)/g,
    (_, code: string) => {
      if (code.length > 1)
        return String.fromCodePoint(/^\d/.test(code) ? Number.parseInt(code, 8) : Number.parseInt(code.slice(1), 16));
      const character = code === '\\' || text.startsWith(code) ? code : escapes[code];
      if (character !== undefined) return character;
      throw fail(
        `unknown escape sequence U+${code.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')} '${code}'`,
      );
    },
  );
}

/** A duration, or a number as Go writes it: `1_000`, `0x1f`, `1e3`, and `010` for 8. */
function numberOf(text: string, fail: (words: string) => QueryError): number {
  const digits = text.replace(/^0x/i.test(text) ? /(?<=[\da-fx])_(?=[\da-f])/gi : /(?<=\d)_(?=\d)/g, '');
  if (/^0[0-7]+$/.test(digits)) return Number.parseInt(digits, 8);
  const value = durationOf(text) ?? (/^0[bo]/i.test(digits) ? NaN : Number(digits));
  if (Number.isNaN(value)) throw fail(`bad number or duration syntax: ${JSON.stringify(text)}`);
  return value;
}

/** `1:6: parse error: …`, as Prometheus words it. */
export function mistake(expression: string, at: number, words: string): QueryError {
  const before = expression.slice(0, at).split('\n');
  return new QueryError(`${before.length}:${(before.at(-1)?.length ?? 0) + 1}: parse error: ${words}`);
}

/** Splits an expression; the last token is the end. Throws QueryError. */
export function tokensOf(expression: string): Token[] {
  const tokens: Token[] = [];
  let at = 0;
  for (;;) {
    at += (/^(?:\s|#.*)*/.exec(expression.slice(at)) ?? [''])[0].length;
    if (at >= expression.length) break;
    const found = patterns.flatMap(([kind, pattern]) => {
      pattern.lastIndex = at;
      const [text] = pattern.exec(expression) ?? [];
      return text === undefined ? [] : [{ kind, text }];
    })[0];
    if (!found) {
      const character = String.fromCodePoint(expression.codePointAt(at) ?? 0);
      throw mistake(
        expression,
        at,
        /["'`]/.test(character) ? 'unterminated quoted string' : `unexpected character: '${character}'`,
      );
    }
    const { kind, text } = found;
    const fail = (words: string): QueryError => mistake(expression, at, words);
    const special = kind === 'name' && /^(inf|nan)$/i.test(text);
    const value = special ? (/^i/i.test(text) ? Infinity : NaN) : kind === 'number' ? numberOf(text, fail) : 0;
    tokens.push({ kind: special ? 'number' : kind, text: kind === 'text' ? unquoted(text, fail) : text, value, at });
    at += text.length;
  }
  return [...tokens, { kind: 'end', text: 'end of input', value: 0, at: expression.length }];
}
