import { goNumber } from '../../api/number.ts';
import { SpecialScalar, plain } from './value.ts';

/* Prints YAML like go-yaml v3 does with an indentation of two (emitterc.go, encode.go). */

/** Words that YAML 1.1 read as booleans or numbers to the base of 60: they are quoted for its readers. */
const old = /^(?:[yn]|yes|no|on|off|Y|N|Yes|No|On|Off|YES|NO|ON|OFF)$/;
const sexagesimal = /^[-+]?[0-9][0-9_]*(?::[0-5]?[0-9])+(?:\.[0-9_]*)?$/;

/** go-yaml counts no character above the first 65,536, such as emoji, as printable. */
const unprintable = /[^\n\x20-\x7e\u00a0-\ufefe\uff00-\ufffd]/u;
const begins = /^(?:[#,[\]{}&*!|>'"%@`]|---|\.\.\.|[?:-](?:[ \t\n]|$))/;
const inside = /:(?:[ \t\n]|$)|[ \t\n]#/;

type Style = 'plain' | 'single' | 'double' | 'literal';

function styleOf(text: string): Style {
  if (text.includes('\n'))
    return unprintable.test(text.replaceAll('\t', '')) || / (?:\n|$)/.test(text) ? 'double' : 'literal';
  const asText = typeof plain(text) === 'string' && !old.test(text) && !sexagesimal.test(text);
  if (!asText || unprintable.test(text)) return 'double';
  return /^ | $|[\u2028\u2029]/.test(text) || begins.test(text) || inside.test(text) ? 'single' : 'plain';
}

const escapes: Readonly<Record<string, string>> = {
  '\0': '0',
  '\x07': 'a',
  '\b': 'b',
  '\t': 't',
  '\n': 'n',
  '\v': 'v',
  '\f': 'f',
  '\r': 'r',
  '\x1b': 'e',
  '"': '"',
  '\\': '\\',
  '\u0085': 'N',
  '\u00a0': '_',
  '\u2028': 'L',
  '\u2029': 'P',
};

function escaped(c: string): string {
  const letter = escapes[c];
  if (letter !== undefined) return `\\${letter}`;
  const code = c.codePointAt(0) ?? 0;
  const [mark, length] =
    code <= 0xff ? (['x', 2] as const) : code <= 0xffff ? (['u', 4] as const) : (['U', 8] as const);
  return `\\${mark}${code.toString(16).toUpperCase().padStart(length, '0')}`;
}

const quoted = (text: string): string =>
  `"${[...text].map((c) => (/["\\\n\u0085\u2028\u2029]/.test(c) || unprintable.test(c) ? escaped(c) : c)).join('')}"`;

/**
 * A block of text.
 *
 * @param isExact otherwise a leading empty line is lost, as in older versions of go-yaml
 */
function literal(text: string, indent: number, isExact: boolean): string {
  const hint = /^[ \n]/.test(text) ? '2' : '';
  const chomp = text.endsWith('\n\n') || text === '\n' ? '+' : text.endsWith('\n') ? '' : '-';
  if (text === '\n' && !isExact) return '|2+';
  const lines = (text.startsWith('\n') && !isExact ? text.slice(1) : text).replace(/\n$/, '').split('\n');
  const body = lines.map((line) => (line === '' ? '' : ' '.repeat(indent) + line)).join('\n');
  return `|${hint}${chomp}\n${body}`;
}

function printText(text: string, indent: number, isExact: boolean): string {
  // Unicode's own line breaks are not changed, and begin a line of the output.
  const onLines = (printed: string): string => printed.replace(/[\u2028\u2029]/g, `$&${' '.repeat(indent)}`);
  switch (styleOf(text)) {
    case 'plain':
      return text;
    case 'single':
      return onLines(`'${text.replaceAll("'", "''")}'`);
    case 'double':
      return quoted(text);
    case 'literal':
      return onLines(literal(text, indent, isExact));
  }
}

/** Longer keys get the indicator `?`, and so do keys with several lines. */
const LONGEST_KEY = 128;
const lineBreak = /[\n\r\u0085\u2028\u2029]/;

function printKey(key: string, indent: number, isExact: boolean): string {
  const text = printText(key, indent + 2, isExact);
  return key.length > LONGEST_KEY || lineBreak.test(key) ? `? ${text}\n${' '.repeat(indent)}:` : `${text}:`;
}

/** A value after a key or a dash: on the same line, or below. */
function printValue(value: unknown, indent: number, below: boolean, isExact: boolean): string {
  const pad = ' '.repeat(indent);
  const start = below ? `\n${pad}` : ' ';
  if (Array.isArray(value)) {
    if (value.length === 0) return ' []';
    return start + value.map((each) => `-${printValue(each, indent + 2, false, isExact)}`).join(`\n${pad}`);
  }
  if (value instanceof SpecialScalar) return ` ${value.yaml}`;
  if (typeof value === 'object' && value !== null) {
    const entries = Object.entries(value);
    if (entries.length === 0) return ' {}';
    const lines = entries.map(([key, each]) => {
      const head = printKey(key, indent, isExact);
      return head + printValue(each, indent + 2, true, isExact);
    });
    return start + lines.join(`\n${pad}`);
  }
  if (typeof value === 'string') return ` ${printText(value, indent, isExact)}`;
  if (typeof value === 'number') return ` ${Number.isInteger(value) ? String(value) : goNumber(value)}`;
  return ` ${String(value)}`;
}

/** A map as a document. `isExact` keeps the empty line that a block of text begins with. */
export const printYaml = (value: object, isExact = false): string =>
  `${printValue(value, 0, false, isExact).slice(1)}\n`;
