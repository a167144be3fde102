import { decodeUtf8, encodeUtf8 } from '../sim/utf8.ts';
import { floatText, Typed } from './values.ts';

const escapes: Readonly<Record<string, number>> = { a: 7, b: 8, f: 12, n: 10, r: 13, t: 9, v: 11, '\\': 92 };

/** One character of a quoted text, or one escape sequence. */
const element = /\\(?:x([\da-fA-F]{2})|([0-7]{3})|u([\da-fA-F]{4})|U([\da-fA-F]{8})|([\s\S]))|[\s\S]/gu;

/** The characters of a text between quotes, or undefined if an escape sequence is wrong. Bytes are numbers below zero. */
function characters(quoted: string): number[] | undefined {
  const [quote = '', inner] = [quoted[0], quoted.slice(1, -1)];
  const codes = [...inner.matchAll(element)].map(([whole, byte, octal, short, long, letter]) => {
    if (byte !== undefined) return -parseInt(byte, 16);
    if (octal !== undefined) return parseInt(octal, 8) > 255 ? NaN : -parseInt(octal, 8);
    const code = short ?? long;
    if (code !== undefined) {
      const value = parseInt(code, 16);
      return value > 0x10ffff || (value >= 0xd800 && value < 0xe000) ? NaN : value;
    }
    if (letter !== undefined) return letter === quote ? letter.charCodeAt(0) : (escapes[letter] ?? NaN);
    return whole.codePointAt(0) as number;
  });
  return codes.some(Number.isNaN) ? undefined : codes;
}

/** The text that a quoted literal stands for, or undefined if an escape sequence is wrong. */
export function unquoted(quoted: string): string | undefined {
  if (quoted.startsWith('`')) return quoted.slice(1, -1);
  const codes = characters(quoted);
  if (!codes) return undefined;
  if (codes.every((code) => code >= 0)) return String.fromCodePoint(...codes);
  return decodeUtf8(
    Uint8Array.from(codes.flatMap((code) => (code < 0 ? [-code] : [...encodeUtf8(String.fromCodePoint(code))]))),
  );
}

/** The code of a character literal such as `'a'`, or an error message. */
export function characterCode(quoted: string): number | string {
  const codes = characters(quoted);
  if (!codes || codes.length === 0) return 'invalid syntax';
  return codes.length > 1 ? `malformed character constant: ${quoted}` : Math.abs(codes[0] as number);
}

const lowest = -(2n ** 63n);

/**
 * The value of a number, or an error message. An integer can be too large for Go's int: that is an error only when the
 * number is used.
 */
export function numberOf(text: string): number | bigint | Typed | string {
  const [, real = '0', imaginary] = /^(?:(.*[^eEpP+-])(?=[+-]))?(.*)i$/.exec(text) ?? [];
  if (imaginary !== undefined) {
    const parts = [real, imaginary].map(numberOf);
    if (parts.some((part) => typeof part === 'string' || (part instanceof Typed && part.type !== 'float64')))
      return 'syntax error scanning complex number';
    const [first, second] = parts.map((part) => floatText(Number(part instanceof Typed ? part.json : part)));
    return new Typed('complex128', text, `(${first}${second?.startsWith('-') ? '' : '+'}${second}i)`);
  }
  const illegal = `illegal number syntax: ${JSON.stringify(text)}`;
  // Underscores stand between digits, or after a prefix.
  if (/^[+-]?_|__|_$|_[^\da-fA-F]|[.eEpP+-]_/.test(text)) return illegal;
  const [, sign = '', digits = ''] = /^([+-]?)(.*)$/.exec(text.replaceAll('_', '')) ?? [];
  if (/^(?:0|[1-9]\d*|0[xX][\da-fA-F]+|0[oO]?[0-7]+|0[bB][01]+)$/.test(digits)) {
    const size = BigInt(/^0[0-7]/.test(digits) ? `0o${digits.slice(1)}` : digits);
    const value = sign === '-' ? -size : size;
    if (value < lowest || value >= 2n ** 64n) return `integer overflow: ${JSON.stringify(text)}`;
    return Number.isSafeInteger(Number(value)) ? Number(value) : value;
  }
  const hexadecimal = /^0[xX]([\da-fA-F]*)\.?([\da-fA-F]*)[pP]([+-]?\d+)$/.exec(digits);
  const size = hexadecimal
    ? parseInt(`${hexadecimal[1]}${hexadecimal[2]}`, 16) *
      2 ** (Number(hexadecimal[3]) - 4 * (hexadecimal[2] ?? '').length)
    : /^(?:\d+\.?\d*|\.\d+)(?:[eE][+-]?\d+)?$/.test(digits)
      ? Number(digits)
      : NaN;
  if (!Number.isFinite(size)) return illegal;
  if (!/[.eEpP]/.test(digits)) return `integer overflow: ${JSON.stringify(text)}`;
  const value = sign === '-' ? -size : size;
  return new Typed('float64', value, floatText(value));
}
