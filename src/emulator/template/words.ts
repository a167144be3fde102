import { TemplateError } from './error.ts';
import { builtins, type Functions } from './functions.ts';

export type WordKind =
  | 'name'
  | 'keyword'
  | 'path'
  | 'dot'
  | 'variable'
  | 'number'
  | 'text'
  | 'character'
  | 'sign'
  | 'end'
  | 'wrong';

/** A token of an action: a name, a constant, a sign such as `|`, or the action's end. */
export interface Word {
  readonly kind: WordKind;
  /** The text in the template; for an invalid token, the reason why it is invalid. */
  readonly text: string;
  /** Its offset in the template. */
  readonly at: number;
  /** Whether the token follows the previous one without a blank. */
  readonly joined: boolean;
}

const keywords = new Set('block break continue define else end if nil range template with'.split(' '));

/** The digits of a number: hexadecimal, octal, binary or decimal, each with a fraction and an exponent. */
const digits = [
  String.raw`0[xX][\da-fA-F_]*(?:\.[\da-fA-F_]*)?(?:[pP][+-]?[\d_]*)?`,
  String.raw`0[oO][0-7_]*(?:\.[0-7_]*)?`,
  String.raw`0[bB][01_]*(?:\.[01_]*)?`,
  String.raw`[\d_]*(?:\.[\d_]*)?(?:[eE][+-]?[\d_]*)?`,
].join('|');

/** A pattern for each kind of token. The first that matches decides. */
const shapes: readonly (readonly [WordKind, RegExp])[] = [
  // The second half is the imaginary part of a complex number.
  ['number', new RegExp(String.raw`(?=[+-]|\.?\d)[+-]?(?:${digits})i?([+-](?:${digits})i?)?`, 'y')],
  ['name', /[\p{L}_][\p{L}\p{Nd}_]*/uy],
  ['path', /\.[\p{L}\p{Nd}_]+/uy],
  ['dot', /\./y],
  ['variable', /\$[\p{L}\p{Nd}_]*/uy],
  ['text', /"(?:[^"\\\n]|\\[^\n])*"|`[^`]*`/y],
  ['character', /'(?:[^'\\\n]|\\[^\n])*'/y],
  ['sign', /:=|[!-9;-~]/y],
];

const unfinished: Readonly<Record<string, string>> = {
  '"': 'unterminated quoted string',
  '`': 'unterminated raw quoted string',
  "'": 'unterminated character constant',
};

const blanks = /[ \t\r\n]*/y;
const letterOrDigit = /[\p{L}\p{Nd}_]/u;
/** What may follow a name, a path or a variable. */
const border = /[ \t\r\n.,|:()]|\}\}|$/y;

function match(shape: RegExp, text: string, at: number): RegExpExecArray | null {
  shape.lastIndex = at;
  return shape.exec(text);
}

const characterAt = (text: string, at: number): string =>
  at < text.length ? String.fromCodePoint(text.codePointAt(at) as number) : '';

/** `U+20AC '€'` */
const codeOf = (character: string): string =>
  `U+${(character.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0')}${/\p{C}/u.test(character) ? '' : ` '${character}'`}`;

/** Reads a template from start to end: the text before an action, then the action's words, and so on. */
export class Words {
  readonly source: string;
  readonly #name: string;
  readonly #functions: Functions;
  #at = 0;
  /** The token that `look` has read but `take` has not consumed. */
  #next: Word | undefined;
  /** Offset of the last token that was read: errors name its line. */
  #seen = 0;
  #actionAt = 0;
  #brackets = 0;
  /** Whether the last action ended with `-}}`, which removes the white space after it. */
  #trims = false;
  /** Whether the whole template has been read. */
  ended = false;

  /** @param name the template's name in messages */
  constructor(source: string, name: string, functions: Functions) {
    this.source = source;
    this.#name = name;
    this.#functions = functions;
  }

  isFunction(name: string): boolean {
    return Object.hasOwn(builtins, name) || Object.hasOwn(this.#functions, name);
  }

  #line(at: number): number {
    return this.source.slice(0, at).split('\n').length;
  }

  fail(message: string): never {
    throw new TemplateError(`template: ${this.#name}:${this.#line(this.#seen)}: ${message}`);
  }

  /** Fails because a token is not allowed at its position. */
  refuse({ kind, text }: Word, where: string): never {
    if (kind === 'wrong') {
      const start = this.#line(this.#actionAt);
      if (start === this.#line(this.#seen)) this.fail(text);
      this.fail(`${text}${text.endsWith(' action') ? '' : ' in action'} started at ${this.#name}:${start}`);
    }
    if (kind === 'keyword' || kind === 'dot') this.fail(`unexpected <${text}> in ${where}`);
    const long = new TextEncoder().encode(text).length > 10;
    this.fail(`unexpected ${JSON.stringify([...text].slice(0, 10).join(''))}${long ? '...' : ''} in ${where}`);
  }

  /** The text before the next action, or before the end, without comments. */
  text(): string {
    for (let text = ''; ;) {
      const open = this.source.indexOf('{{', this.#at);
      this.ended = open < 0;
      const end = this.ended ? this.source.length : open;
      let piece = this.source.slice(this.#at, end);
      if (this.#trims) piece = piece.replace(/^[ \t\r\n]+/, '');
      this.#trims = false;
      this.#at = this.#seen = this.#actionAt = end;
      if (this.ended) return text + piece;
      const trims = /^\{\{-[ \t\r\n]/.test(this.source.slice(open, open + 4));
      text += trims ? piece.replace(/[ \t\r\n]+$/, '') : piece;
      this.#at += trims ? 4 : 2;
      if (!this.source.startsWith('/*', this.#at)) return text;
      this.#comment();
    }
  }

  #comment(): void {
    const end = this.source.indexOf('*/', this.#at + 2);
    if (end < 0) this.fail('unclosed comment');
    const close = match(/[ \t\r\n]-\}\}|\}\}/y, this.source, end + 2)?.[0];
    if (close === undefined) this.fail('comment ends before closing delimiter');
    this.#trims = close !== '}}';
    this.#at = end + 2 + close.length;
  }

  /** Returns the action's next token without consuming it. */
  look(): Word {
    this.#next ??= this.#read();
    this.#seen = this.#next.at;
    return this.#next;
  }

  /** Returns the action's next token and consumes it. */
  take(): Word {
    const word = this.look();
    if (word.kind !== 'wrong') this.#next = undefined;
    return word;
  }

  #read(): Word {
    const gap = match(blanks, this.source, this.#at)?.[0] ?? '';
    const at = this.#at + gap.length;
    const word = (kind: WordKind, text: string, length = text.length): Word => {
      this.#at = at + length;
      return { kind, text, at, joined: gap === '' };
    };
    const trims = gap !== '' && this.source.startsWith('-}}', at);
    if (trims || this.source.startsWith('}}', at)) {
      if (this.#brackets > 0) return word('wrong', 'unclosed left paren');
      this.#trims = trims;
      return word('end', '}}', trims ? 3 : 2);
    }
    if (at === this.source.length) return word('wrong', 'unclosed action');
    for (const [kind, shape] of shapes) {
      const found = match(shape, this.source, at);
      if (!found) continue;
      const reason = this.#fault(kind, found);
      if (reason !== undefined) return word('wrong', reason);
      return word(kind === 'name' && keywords.has(found[0]) ? 'keyword' : kind, found[0]);
    }
    const character = characterAt(this.source, at);
    return word('wrong', character === ':' ? 'expected :=' : `unrecognized character in action: ${codeOf(character)}`);
  }

  /** Why a token of this kind is invalid, or cannot stand before the character that follows it. */
  #fault(kind: WordKind, { 0: text, 1: imaginary, index }: RegExpExecArray): string | undefined {
    const end = index + text.length;
    const after = characterAt(this.source, end);
    switch (kind) {
      case 'number': {
        const more = letterOrDigit.test(after) ? after : '';
        const whole = more === '' && (imaginary === undefined || imaginary.endsWith('i'));
        return whole ? undefined : `bad number syntax: ${JSON.stringify(text + more)}`;
      }
      case 'text':
      case 'character':
        return undefined;
      case 'sign':
        if (text === '(') this.#brackets++;
        if (text === ')' && this.#brackets-- === 0) return 'unexpected right paren';
        return unfinished[text];
      default:
        return match(border, this.source, end) ? undefined : `bad character ${codeOf(after)}`;
    }
  }
}
