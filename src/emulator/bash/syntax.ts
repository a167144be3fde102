import { forEachChild, parse, type ParsedScript, type SyntaxNode } from 'unbash';
import { printable } from '../text/quote.ts';
import type { Flavour } from './state.ts';

/** A syntax error. */
export interface Malformed {
  /** Whether the text ends inside a construct, so that a prompt asks for more lines. */
  readonly incomplete: boolean;
  /** The message without `bash: `. */
  readonly message: string;
  /** An offset on the line of the error. */
  readonly pos: number;
}

/** The missing closing character of an unterminated quotation or substitution. */
const closers: readonly (readonly [RegExp, string])[] = [
  [/double quote/, '"'],
  [/single quote/, "'"],
  [/backtick|backquote/, '`'],
  [/parameter|brace expansion/, '}'],
  [/substitution|arithmetic|array|paren/, ')'],
  [/quote/, "'"],
];

/** Syntax that only bash has, with dash's error; BusyBox's shell has another word order. */
const bashOnly: Readonly<Partial<Record<SyntaxNode['type'], string>>> = {
  ArithmeticFor: 'Bad for loop variable',
  ArrayValue: '"(" unexpected',
  HereString: 'redirection unexpected',
};

function foreign(script: ParsedScript): Malformed | undefined {
  let found: Malformed | undefined;
  const visit = (node: SyntaxNode): void => {
    const message = bashOnly[node.type];
    if (message !== undefined) found ??= { incomplete: false, message, pos: node.pos };
    else forEachChild(node, visit);
  };
  forEachChild(script, visit);
  return found;
}

/** The syntax error of a text, if it has one. */
export function malformed(text: string, script: ParsedScript, flavour: Flavour = 'bash'): Malformed | undefined {
  const error = script.errors?.[0];
  if (!error) return openEnd(text, script) ?? (flavour === 'bash' ? undefined : foreign(script));
  const rest = text.slice(error.pos);
  if (error.message.startsWith('unterminated')) {
    const closer = closers.find(([pattern]) => pattern.test(error.message))?.[1] ?? ')';
    return { incomplete: true, message: `unexpected EOF while looking for matching \`${closer}'`, pos: error.pos };
  }
  // A group that is not closed yet: `f() {`.
  const opened = script.errors?.some(
    ({ message, pos }) => message.includes(' to close ') && nextToken(text.slice(pos)) === undefined,
  );
  if (opened && error.message.startsWith('expected command in '))
    return { incomplete: true, message: 'syntax error: unexpected end of file', pos: text.length };
  // If the closing word is present, more lines would not help: `if true then echo; fi`.
  const early = script.errors?.length === 1 && /^expected '(?:then|do)'$/.test(error.message);
  const closed = early ? /(\S+)\s*$/.exec(text.slice(0, error.pos))?.[1] : undefined;
  if (closed !== undefined)
    return { incomplete: false, message: `syntax error near unexpected token \`${closed}'`, pos: error.pos - 1 };
  const token = /^unexpected token '(.*)'$/s.exec(error.message)?.[1] ?? nextToken(rest);
  if (token === undefined)
    return { incomplete: true, message: 'syntax error: unexpected end of file', pos: text.length };
  return { incomplete: false, message: `syntax error near unexpected token \`${printable(token)}'`, pos: error.pos };
}

/** What an incomplete text can't be completed without: a closing word or quote, or a here-document's delimiter. */
export function awaitedWord(script: ParsedScript): string | undefined {
  const { message = '' } = script.errors?.[0] ?? {};
  if (message.startsWith('unterminated')) return closers.find(([pattern]) => pattern.test(message))?.[1];
  let delimiter: string | undefined;
  const visit = (node: SyntaxNode): void => {
    if (node.type === 'HereDoc' && !node.closing) delimiter ??= node.delimiter?.value;
    else forEachChild(node, visit);
  };
  forEachChild(script, visit);
  return delimiter ?? /^expected '(\S+)' to close /.exec(message)?.[1];
}

/** The missing delimiter of a text's last here-document, if the text is complete otherwise. */
export function endOfFile(text: string): string | undefined {
  const [, word] = /<<-?\s*["']?(\w+)/.exec(text) ?? [];
  return parse(text).errors ? undefined : word;
}

/** The first token of a text after comments and blanks; undefined at the end. */
function nextToken(text: string): string | undefined {
  const m = /^(?:[ \t]|\\\n|#[^\n]*)*(\n(?=\s*\S)|&&|\|\||;;|<<|>>|[;&|()<>]|[^ \t\n;&|()<>]+)/.exec(text);
  if (m?.[1] === '\n') return 'newline';
  return m?.[1];
}

/** Incomplete texts that the parser accepts: a here-document without its delimiter, a backslash at the end. */
function openEnd(text: string, script: ParsedScript): Malformed | undefined {
  const open = { incomplete: true, message: 'syntax error: unexpected end of file', pos: text.length };
  if (/(^|[^\\])(\\\\)*\\$/.test(text.replace(/#[^\n]*$/, ''))) return open;
  if (!text.includes('<<')) return undefined;
  let unclosed = false;
  const visit = (node: SyntaxNode): void => {
    if (node.type === 'HereDoc' && !node.closing) unclosed = true;
    else forEachChild(node, visit);
  };
  forEachChild(script, visit);
  return unclosed ? open : undefined;
}

/** The message of a shell without a prompt. @param where `bash: -c`, `./script.sh` … */
export function explain(text: string, error: Malformed, where: string, flavour: Flavour): string {
  const line = text.slice(0, error.pos).split('\n').length;
  const end = error.message.endsWith('end of file');
  const at = end ? line + Number(!text.endsWith('\n')) : line;
  if (flavour !== 'bash') {
    const token = /token `(.*)'$/s.exec(error.message)?.[1];
    const quote = /matching `(.*)'$/s.exec(error.message)?.[1];
    const own = Object.values(bashOnly).includes(error.message) ? error.message : undefined;
    const what =
      own ?? (token ? `"${token}" unexpected` : quote ? 'Unterminated quoted string' : 'end of file unexpected');
    if (flavour === 'dash') return `${where}: ${line}: Syntax error: ${what}\n`;
    const turned = own?.replace(/^(.*) unexpected$/, 'unexpected $1').replace('Bad', 'bad');
    const lower =
      turned ?? (token ? `unexpected "${token}"` : quote ? 'unterminated quoted string' : 'unexpected end of file');
    return `${where}: ${text.includes('\n') ? `line ${line}: ` : ''}syntax error: ${lower}\n`;
  }
  const head = `${where}: line ${at}: `;
  const shown = error.incomplete ? '' : `${head}\`${text.split('\n')[line - 1] ?? ''}'\n`;
  return `${head}${error.message}\n${shown}`;
}
