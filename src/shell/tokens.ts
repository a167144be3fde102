/*
 * Splits shell text into tokens, without expanding anything. The emulator has a complete parser, but that's larger than
 * everything else that a page with Run buttons loads before the reader's first click.
 */

export interface Token {
  /**
   * An `unclosed` token comes last. It's the opening that the text never closes: a quotation mark, `$(`, the `<<` of a
   * here-document, or a final backslash.
   */
  readonly kind: 'word' | 'operator' | 'redirection' | 'unclosed';
  /** As written. */
  readonly text: string;
  /** Without the quotes and escapes. */
  readonly value: string;
  readonly start: number;
  /** The tokens of each command substitution in a word. */
  readonly substitutions: readonly (readonly Token[])[];
}

/** Blanks or a comment, a redirection, or an operator. */
const betweenWords =
  /(?:[ \t\r]|\\\r?\n)+|#.*|((?:\d*(?:<<[<-]?|<[&>]?|>[>&|]?)|&>>?)(?!\())|(&&|\|[|&]?|;;|[;&()\n])/y;
/** An escape, backticks, the start of a substitution, arithmetic, a parameter, or a double quotation mark. */
const anywhere = /\\[^]?|`(?:\\[^]|[^`\\])*`?|\$\(\((?:[^()]|\([^()]*\))*\)\)|\$\(|\$\{[^{}\n]*\}|"/.source;
const bareText = /[<>]\(|\$'(?:\\[^]|[^'\\])*'|'[^']*'?|\$|[^ \t\r\n\\`$"'<>;&|()]+/.source;
const barePart = new RegExp(`${anywhere}|${bareText}`, 'y');
const quotedPart = new RegExp(`${anywhere}|\\$|[^\\\\\`$"]+`, 'y');

/** Substitutions below this depth are read as plain text, so that no input overflows the stack. */
const maxDepth = 20;

function matchAt(pattern: RegExp, text: string, at: number): RegExpExecArray | null {
  pattern.lastIndex = at;
  return pattern.exec(text);
}

function plainToken(kind: Token['kind'], text: string, start: number): Token {
  return { kind, text, value: text, start, substitutions: [] };
}

export const endOf = ({ start, text }: Token): number => start + text.length;

/** The tokens of a text. The contents of here-documents belong to the newline before them. */
export const tokenize = (text: string): Generator<Token, void, undefined> => tokensFrom(text, 0, 0);

/** @param depth above 0, the tokens are those of a substitution, up to its closing parenthesis */
function* tokensFrom(text: string, from: number, depth: number): Generator<Token, void, undefined> {
  const delimiters: Token[] = [];
  let [at, parentheses, previous] = [from, 0, ''];
  while (at < text.length) {
    const [found, redirection, operator] = matchAt(betweenWords, text, at) ?? [];
    if (found === undefined) {
      const [word, unclosed] = readWord(text, at, depth);
      yield word;
      if (unclosed) return yield unclosed;
      if (/^\d*<<-?$/.test(previous)) delimiters.push(word);
      [at, previous] = [endOf(word), ''];
    } else if (found === '\n') {
      const start = at++;
      while (delimiters.length > 0 && at < text.length) {
        const [line] = matchAt(/[^\n]*\n?/y, text, at)!;
        // Pages indent the delimiter along with the rest of a block.
        if (line.trim() === delimiters[0]!.value) delimiters.shift();
        at += line.length;
      }
      yield { ...plainToken('operator', text.slice(start, at), start), value: '\n' };
      previous = '';
    } else {
      if (redirection ?? operator) yield plainToken(operator ? 'operator' : 'redirection', (previous = found), at);
      if (operator === '(') parentheses++;
      if (operator === ')' && parentheses-- === 0 && depth > 0) return;
      at += found.length;
    }
  }
  if (delimiters.length > 0) yield plainToken('unclosed', '<<', delimiters[0]!.start);
  else if (depth > 0) yield plainToken('unclosed', '$(', from - 2);
}

function readWord(text: string, start: number, depth: number): [word: Token, unclosed: Token | undefined] {
  const substitutions: Token[][] = [];
  let [at, value] = [start, ''];
  let quote: Token | undefined;
  let unclosed: Token | undefined;
  for (let part; (part = matchAt(quote ? quotedPart : barePart, text, at)?.[0]); at += part.length) {
    const first = part[0]!;
    if (first === '"') quote = quote ? undefined : plainToken('unclosed', first, at);
    else if (first === '\\') {
      if (part === first) unclosed = plainToken('unclosed', first, at);
      else if (part !== '\\\n') value += quote && !/["$`\\]$/.test(part) ? part : part.slice(1);
    } else if (first === '`' || (first === "'" && !quote)) {
      const isClosed = (first === '`' ? /^`(?:\\[^]|[^\\])*`$/ : /^'[^]*'$/).test(part);
      const content = part.slice(1, isClosed ? -1 : undefined);
      if (!isClosed) unclosed = plainToken('unclosed', first, at);
      if (first === '`') substitutions.push([...tokenize(content)]);
      value += first === '`' ? part : content;
    } else if ((quote ? /^\$\($/ : /^[$<>]\($/).test(part) && depth < maxDepth) {
      const tokens = [...tokensFrom(text, at + 2, depth + 1)];
      if (tokens.at(-1)!.kind === 'unclosed') unclosed = tokens.at(-1);
      part = text.slice(at, unclosed ? undefined : endOf(tokens.at(-1)!));
      substitutions.push(tokens.slice(0, -1));
      value += part;
    } else value += !quote && part.startsWith("$'") ? part.slice(2, -1) : part;
  }
  return [{ kind: 'word', text: text.slice(start, at), value, start, substitutions }, unclosed ?? quote];
}
