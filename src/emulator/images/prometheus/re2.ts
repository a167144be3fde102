import { TypedRegExp } from '../../text/regex.ts';

/* Regular expressions in the syntax of RE2, which Go programs use. They are translated to JavaScript's. */

/** An invalid pattern, in Go's words. */
export class PatternError extends Error {}

type Range = readonly [first: number, last: number];

const LAST_CODE_POINT = 0x10ffff;
const MOST_REPEATS = 1000;
/** Groups may be nested this deep, to protect the stack. */
const DEEPEST = 200;

/** The first and last characters of each range, in order. */
const posixClasses: Readonly<Record<string, string>> = {
  alnum: '09AZaz',
  alpha: 'AZaz',
  ascii: '\x00\x7f',
  blank: '\t\t  ',
  cntrl: '\x00\x1f\x7f\x7f',
  digit: '09',
  graph: '!~',
  lower: 'az',
  print: ' ~',
  punct: '!/:@[`{~',
  space: '\t\r  ',
  upper: 'AZ',
  word: '09AZ__az',
  xdigit: '09AFaf',
};
const perlClasses: Readonly<Record<string, string>> = { d: '09', s: '\t\n\f\r  ', w: '09AZ__az' };
const controls: Readonly<Record<string, number>> = { a: 7, f: 12, n: 10, r: 13, t: 9, v: 11 };
const assertions: Readonly<Record<string, string>> = { A: '^', z: '$', b: '\\b', B: '\\B' };

const codeOf = (character: string): number => character.codePointAt(0) ?? 0;
const escaped = (code: number): string => `\\u{${code.toString(16)}}`;
const rangesText = (ranges: readonly Range[]): string =>
  ranges.map(([first, last]) => (first === last ? escaped(first) : `${escaped(first)}-${escaped(last)}`)).join('');

function complement(ranges: readonly Range[]): Range[] {
  const gaps: Range[] = [];
  let next = 0;
  for (const [first, last] of ranges.toSorted(([a], [b]) => a - b)) {
    if (first > next) gaps.push([next, first - 1]);
    next = Math.max(next, last + 1);
  }
  return [...gaps, [next, LAST_CODE_POINT]];
}

/** Adds the other case of each letter. Of a wide range, only the first 2,048 characters are looked at. */
function inBothCases(ranges: readonly Range[]): Range[] {
  const all = [...ranges];
  for (const [first, last] of ranges)
    for (let code = first; code <= Math.min(last, first + 2047); code++) {
      const letter = String.fromCodePoint(code);
      for (const other of [letter.toLowerCase(), letter.toUpperCase()])
        if (other.length === letter.length && (codeOf(other) < first || codeOf(other) > last))
          all.push([codeOf(other), codeOf(other)]);
    }
  return all;
}

function isValid(source: string): boolean {
  try {
    return new RegExp(source, 'u').unicode;
  } catch {
    return false;
  }
}

class Translator {
  /** The numbers of the named groups. */
  readonly names = new Map<string, number>();
  readonly #source: string;
  #at = 0;
  #groups = 0;
  /** The active flags, of `imsU`. */
  #flags = '';

  constructor(source: string) {
    this.#source = source;
  }

  whole(): string {
    const text = this.#sequence(0);
    if (this.#at < this.#source.length) throw this.#error('unexpected )');
    return text;
  }

  #error(what: string, part = this.#source): PatternError {
    return new PatternError(`error parsing regexp: ${what}: \`${part}\``);
  }

  /** Consumes what a pattern that starts with `^` matches at the current position. */
  #take(pattern: RegExp): RegExpExecArray | undefined {
    const found = pattern.exec(this.#source.slice(this.#at)) ?? undefined;
    this.#at += found?.[0].length ?? 0;
    return found;
  }

  /** Everything up to the `)` of the current group. */
  #sequence(depth: number): string {
    if (depth > DEEPEST) throw this.#error('expression nests too deeply');
    let done = '';
    let last = '';
    let repeated = '';
    while (this.#at < this.#source.length && this.#source[this.#at] !== ')') {
      const [repeat, count = '', lazy] = this.#take(/^([*+?]|\{\d+(?:,\d*)?\})(\??)/) ?? [];
      if (repeat !== undefined) {
        if (repeated !== '') throw this.#error('invalid nested repetition operator', repeated + repeat);
        if (last === '' || last === '|') throw this.#error('missing argument to repetition operator', repeat);
        const [least = 0, most = least] = (count.match(/\d+/g) ?? []).map(Number);
        if (most < least || most > MOST_REPEATS) throw this.#error('invalid repeat count', repeat);
        last = `(?:${last})${count}${(lazy === '?') === this.#flags.includes('U') ? '' : '?'}`;
      } else for (const atom of this.#atoms(depth)) [done, last] = [done + last, atom];
      repeated = repeat ?? '';
    }
    return done + last;
  }

  /** The next item of the pattern: none for `(?i)`, and one for each character of `\Q…\E`. */
  #atoms(depth: number): string[] {
    const quoted = this.#take(/^\\Q(.*?)(?:\\E|$)/s)?.[1];
    if (quoted !== undefined) return [...quoted].map((character) => this.#literal(codeOf(character)));
    if (this.#take(/^\(/)) return this.#group(depth);
    if (this.#take(/^\|/)) return ['|'];
    if (this.#take(/^\./)) return [this.#flags.includes('s') ? '[^]' : '[^\\n]'];
    if (this.#take(/^\^/)) return [this.#flags.includes('m') ? '(?<![^\\n])' : '^'];
    if (this.#take(/^\$/)) return [this.#flags.includes('m') ? '(?![^\\n])' : '$'];
    if (this.#source[this.#at] === '[') return [this.#class()];
    const assertion = assertions[this.#take(/^\\([AzbB])/)?.[1] ?? ''];
    if (assertion !== undefined) return [assertion];
    const named = this.#escapedClass();
    return [named === undefined ? this.#literal(this.#character()) : `[${named}]`];
  }

  #group(depth: number): string[] {
    const outer = this.#flags;
    const name = this.#take(/^\?P?<(\w+)>/)?.[1];
    const [flags, on = '', off = '', end] = name ? [] : (this.#take(/^\?([imsU]*)(?:-([imsU]+))?([:)])/) ?? []);
    if (!name && flags === undefined && this.#source[this.#at] === '?') {
      const what = /^\?P?</.test(this.#source.slice(this.#at)) ? 'invalid named capture' : undefined;
      throw this.#error(
        what ?? 'invalid or unsupported Perl syntax',
        this.#source.slice(this.#at - 1, what ? undefined : this.#at + 2),
      );
    }
    this.#flags = [...outer, ...on].filter((flag) => !off.includes(flag)).join('');
    if (end === ')') return [];
    if (flags === undefined) this.#groups++;
    if (name && !this.names.has(name)) this.names.set(name, this.#groups);
    const inner = this.#sequence(depth + 1);
    if (!this.#take(/^\)/)) throw this.#error('missing closing )');
    this.#flags = outer;
    return [`(${flags === undefined ? '' : '?:'}${inner})`];
  }

  #class(): string {
    const start = this.#at;
    const [opening = ''] = this.#take(/^\[\^?/) ?? [];
    let members = '';
    // A `]` right at the start is a member.
    while (members === '' || !this.#take(/^\]/)) {
      if (this.#at >= this.#source.length) throw this.#error('missing closing ]', this.#source.slice(start));
      members += this.#posixClass() ?? this.#escapedClass() ?? this.#range();
    }
    return `${opening}${members}]`;
  }

  #range(): string {
    const start = this.#at;
    const first = this.#character();
    const last = this.#take(/^-(?=[^\]])/) ? this.#character() : first;
    if (last < first) throw this.#error('invalid character class range', this.#source.slice(start, this.#at));
    return rangesText(this.#cased([[first, last]]));
  }

  #posixClass(): string | undefined {
    const [whole, negated, name = ''] = this.#take(/^\[:(\^?)(\w*):\]/) ?? [];
    if (whole === undefined) return undefined;
    if (!Object.hasOwn(posixClasses, name)) throw this.#error('invalid character class range', whole);
    return this.#members(posixClasses[name] ?? '', negated === '^');
  }

  /** The members of `\d`, `\pL`, `\p{Greek}` and the like. */
  #escapedClass(): string | undefined {
    const letter = this.#take(/^\\([dsw])/i)?.[1];
    if (letter !== undefined) return this.#members(perlClasses[letter.toLowerCase()] ?? '', letter < 'a');
    const [whole, p, negated, long, short] = this.#take(/^\\(p)(?:\{(\^?)(\w*)\}|(\w))/i) ?? [];
    if (whole === undefined) return undefined;
    const sign = (p === 'P') === (negated === '^') ? 'p' : 'P';
    const found = ['', 'Script='].map((kind) => `\\${sign}{${kind}${long ?? short ?? ''}}`).find(isValid);
    if (found === undefined) throw this.#error('invalid character class range', whole);
    return found;
  }

  #members(bounds: string, negated: boolean): string {
    const pairs = bounds.match(/../gs) ?? [];
    const ranges = this.#cased(pairs.map((pair) => [pair.charCodeAt(0), pair.charCodeAt(1)]));
    return rangesText(negated ? complement(ranges) : ranges);
  }

  /** The code point of the next character, which may be escaped. */
  #character(): number {
    const plain = this.#take(/^[^\\]/u)?.[0] ?? this.#take(/^\\((?![\da-zA-Z])\p{ASCII})/u)?.[1];
    if (plain !== undefined) return codeOf(plain);
    const octal = this.#take(/^\\(0[0-7]{0,2}|[1-7][0-7]{1,2})/)?.[1];
    if (octal !== undefined) return Number.parseInt(octal, 8);
    const [whole = '', short, long, letter = ''] =
      this.#take(/^\\(?:x([\da-fA-F]{2})|x\{([\da-fA-F]+)\}|(.?))/su) ?? [];
    if (whole === '\\') throw this.#error('trailing backslash at end of expression', '');
    const code = controls[letter] ?? Number.parseInt(short ?? long ?? '', 16);
    if (!(code <= LAST_CODE_POINT)) throw this.#error('invalid escape sequence', whole);
    return code;
  }

  #cased(ranges: readonly Range[]): readonly Range[] {
    return this.#flags.includes('i') ? inBothCases(ranges) : ranges;
  }

  #literal(code: number): string {
    return `[${rangesText(this.#cased([[code, code]]))}]`;
  }
}

/** A pattern that must match a whole text, and whose `.` matches line breaks too, as everywhere in Prometheus. */
export class Pattern {
  readonly #regExp: RegExp;
  readonly #names: ReadonlyMap<string, number>;

  /** @throws PatternError */
  constructor(source: string) {
    const translator = new Translator(`^(?s:${source})$`);
    const translated = translator.whole();
    this.#names = translator.names;
    try {
      this.#regExp = new TypedRegExp(translated, 'u');
    } catch (error) {
      if (!(error instanceof SyntaxError)) throw error;
      throw new PatternError(`error parsing regexp: expression too large: \`${source}\``);
    }
  }

  /** The same, but errors quote the pattern as it was written, without its anchors. */
  static asWritten(source: string): Pattern {
    new Translator(source).whole();
    return new Pattern(source);
  }

  test(text: string): boolean {
    return this.#regExp.test(text);
  }

  /** Fills in `$1`, `${1}` and `$name` with the groups of a match; undefined if the text does not match. */
  expand(template: string, text: string): string | undefined {
    const groups = this.#regExp.exec(text);
    if (!groups) return undefined;
    return template.replace(/\$(?:\$|\{(\w+)\}|(\w+))/g, (_, braced?: string, plain?: string) => {
      const name = braced ?? plain;
      if (name === undefined) return '$';
      return groups[/^\d+$/.test(name) ? Number(name) : (this.#names.get(name) ?? -1)] ?? '';
    });
  }
}
