import { textLength } from '../sim/index.ts';
import { formatScientific } from '../text/numbers.ts';
import { encodeUtf8 } from '../sim/utf8.ts';
import { kindOf, plain } from './comparison.ts';
import { addressOf, bare, floatText, Pointer, target, textOf, Typed, typeOf } from './values.ts';

/** Flags, the number of an argument, width, precision and verb: `%-5s`, `%[2]d`, `%.*f` */
const directive = /%([-+# 0]*)(\*|\d+)?(?:(\.)(\*|\d*))?(?:\[(\d+)\])?([^])?/gu;

interface FormatOptions {
  readonly flags: string;
  readonly precision: number | undefined;
}

/** Go's fmt.Sprintf. */
export function sprintf(format: string, values: readonly unknown[]): string {
  let next = 0;
  let counted = true;
  const number = (text: string | undefined): number | undefined =>
    text === '*' ? Number(bare(values[next++])) : text === undefined ? undefined : Number(text);
  const out = format.replace(
    directive,
    (_, flags: string, wide?: string, point?: string, precise?: string, index?: string, verb?: string) => {
      const width = number(wide);
      const precision = point === undefined ? undefined : number(precise);
      if (verb === undefined) return '%!(NOVERB)';
      if (verb === '%') return '%';
      if (index !== undefined) {
        counted = false;
        next = Number(index) - 1;
        if (next < 0 || next >= values.length) return `%!${verb}(BADINDEX)`;
      }
      if (next >= values.length) return `%!${verb}(MISSING)`;
      const text = written(verb, values[next++], { flags, precision });
      return padded(text, width, flags, kindOf(values[next - 1]) !== 'text');
    },
  );
  const extra = counted ? values.slice(next) : [];
  if (extra.length === 0) return out;
  const shown = extra.map((value) => (value === undefined ? '<nil>' : `${typeOf(value)}=${textOf(value)}`));
  return `${out}%!(EXTRA ${shown.join(', ')})`;
}

function padded(text: string, width: number | undefined, flags: string, zeros: boolean): string {
  const gap = Math.max(0, textLength(width ?? 0) - [...text].length);
  if (flags.includes('-')) return text + ' '.repeat(gap);
  if (!flags.includes('0') || !zeros) return ' '.repeat(gap) + text;
  const [sign = ''] = /^[+-]?/.exec(text) ?? [];
  return sign + '0'.repeat(gap) + text.slice(sign.length);
}

/** A value by its verb, without padding. */
function written(verb: string, value: unknown, how: FormatOptions): string {
  if (verb === 'T') return typeOf(value);
  if (verb === 'v' && !how.flags.includes('#')) return signed(textOf(value), kindOf(value), how.flags);
  const address = value instanceof Pointer && value.to instanceof Typed ? BigInt(addressOf(value)) : undefined;
  const text = address === undefined ? simple(verb, value, how) : integerBy(verb, address, how.flags);
  if (text !== undefined) return text;
  const list = target(value);
  // For a list, the verb applies to each element.
  if (Array.isArray(list)) return `[${list.map((each) => written(verb, each, how)).join(' ')}]`;
  if (verb === 's' && typeof list === 'object' && list !== null) return textOf(value);
  return `%!${verb}(${value === undefined || value === null ? '<nil>' : `${typeOf(value)}=${textOf(value)}`})`;
}

/** A text, number or Boolean by its verb; undefined if the verb is not for it. */
function simple(verb: string, value: unknown, how: FormatOptions): string | undefined {
  if (value instanceof Typed && value.type === '[]uint8' && 'sxXq'.includes(verb))
    return textBy(verb, String.fromCharCode(...(value.text.match(/\d+/g) ?? []).map(Number)), how);
  switch (kindOf(value)) {
    case 'text':
      return textBy(verb, String(plain(value)), how);
    case 'integer':
      // Go prints durations as text such as `1m30s`.
      if (verb === 's' && value instanceof Typed && value.type.startsWith('time.')) return value.text;
      return integerBy(verb, BigInt(plain(value)), how.flags);
    case 'float':
      return floatBy(verb, Number(plain(value)), how);
    case 'truth':
      return verb === 't' || verb === 'v' ? String(plain(value)) : undefined;
    default:
      return undefined;
  }
}

const signed = (text: string, kind: string | undefined, flags: string): string => {
  if (text.startsWith('-') || (kind !== 'integer' && kind !== 'float')) return text;
  return (flags.includes('+') ? '+' : flags.includes(' ') ? ' ' : '') + text;
};

function textBy(verb: string, text: string, { flags, precision }: FormatOptions): string | undefined {
  const cut = precision === undefined ? text : [...text].slice(0, precision).join('');
  switch (verb) {
    case 's':
      return cut;
    case 'v':
      return JSON.stringify(cut);
    case 'q':
      if (flags.includes('#') && !cut.includes('`')) return `\`${cut}\``;
      return flags.includes('+') ? JSON.stringify(cut).replace(/[^ -~]/g, unicode) : JSON.stringify(cut);
    case 'x':
    case 'X': {
      const digits = [...encodeUtf8(cut)].map((byte) => byte.toString(16).padStart(2, '0'));
      const whole = digits.join(flags.includes(' ') ? ' ' : '');
      return verb === 'x' ? whole : whole.toUpperCase();
    }
    default:
      return undefined;
  }
}

const unicode = (character: string): string => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;

/** Number systems by verb, each with the prefix that the flag `#` adds. */
const systems: Readonly<Record<string, readonly [base: number, before: string]>> = {
  d: [10, ''],
  v: [10, ''],
  x: [16, '0x'],
  X: [16, '0X'],
  o: [8, '0'],
  O: [8, ''],
  b: [2, '0b'],
};

function integerBy(verb: string, value: bigint, flags: string): string | undefined {
  const system = systems[verb];
  if (system) {
    const [base, before] = system;
    const size = (value < 0n ? -value : value).toString(base);
    const digits =
      (flags.includes('#') ? before : verb === 'O' ? '0o' : '') + (verb === 'X' ? size.toUpperCase() : size);
    return value < 0n ? `-${digits}` : signed(digits, 'integer', flags);
  }
  const character = String.fromCodePoint(value >= 0n && value <= 0x10ffffn ? Number(value) : 0xfffd);
  switch (verb) {
    case 'c':
      return character;
    case 'U':
      return `U+${value.toString(16).toUpperCase().padStart(4, '0')}`;
    case 'q':
      if (/\p{C}/u.test(character)) return `'\\x${value.toString(16).padStart(2, '0')}'`;
      return `'${character.replace(/['\\]/g, '\\$&')}'`;
    default:
      return undefined;
  }
}

function floatBy(verb: string, value: number, { flags, precision }: FormatOptions): string | undefined {
  const small = verb.toLowerCase();
  const text =
    small === 'f'
      ? fixed(value, precision ?? 6)
      : small === 'e'
        ? formatScientific(value, precision ?? 6)
        : small === 'v' || small === 'g'
          ? floatText(precision === undefined ? value : Number(value.toPrecision(precision || 1)))
          : undefined;
  return text && signed(small === verb ? text : text.toUpperCase(), 'float', flags);
}

/** Rounds half to even; JavaScript rounds half up. */
function fixed(value: number, digits: number): string {
  const exact = value.toFixed(Math.min(100, digits + 55));
  const end = exact.length - Math.min(100 - digits, 55);
  const kept = exact.slice(0, digits === 0 ? end - 1 : end);
  return /^50*$/.test(exact.slice(end)) && /[02468]$/.test(kept) ? kept : value.toFixed(digits);
}
