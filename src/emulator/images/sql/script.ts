import type { Dialect } from './model.ts';

/* Splits SQL text into statements and the clients' own backslash commands. */

const escaping = String.raw`'(?:[^'\\]|\\[^]|'')*'`;

/** String literals. MySQL has escapes in all of them, and PostgreSQL only in `E'…'`. */
export const literals: Readonly<Record<Dialect, string>> = {
  postgres: String.raw`\b[Ee]${escaping}|'(?:[^']|'')*'`,
  mysql: String.raw`${escaping}|"(?:[^"\\]|\\[^]|"")*"`,
};

/** One token each. A quote or a comment that isn't closed takes the rest of the text. */
const tokens: Readonly<Record<Dialect, string>> = {
  postgres: String.raw`${literals.postgres}|"[^"]*"|\$(\w*)\$[^]*?\$\1\$|--.*|/\*[^]*?\*/|(?:['"]|/\*|\$[a-z_]*\$)[^]*|\\.*|\w+|[^]`,
  mysql: String.raw`${literals.mysql}|\`[^\`]*\`|(?:--|#).*|/\*[^]*?\*/|(?:['"]|/\*)[^]*|\\.*|\w+|[^]`,
};

/** Commands of the clients that need neither a backslash nor a semicolon. */
const bare: Readonly<Record<Dialect, RegExp>> = {
  postgres: /^(exit|quit|help)\s*;?\s*$/i,
  mysql: /^((exit|quit|status|use +[^\s;]+)\s*;?\s*|(help|source|delimiter|system|pager|tee)\b.*|\?)$/i,
};

export interface Script {
  /**
   * Statements without their comments and semicolons; `COPY … FROM stdin` has its data after the semicolon. A client's own
   * command begins with a backslash.
   */
  readonly pieces: string[];
  /** The incomplete end of the text. */
  readonly rest: string;
}

/** @param isWhole whether the end of the text also ends its last statement */
export function split(text: string, dialect: Dialect, isWhole = true): Script {
  const token = new RegExp(tokens[dialect], 'y');
  const pieces: string[] = [];
  let [piece, start, begun] = ['', 0, ''];
  const end = (whole: string, at: number): void => {
    if (whole.trim() !== '') pieces.push(whole.trim());
    [piece, start, begun, token.lastIndex] = ['', at, '', at];
  };
  for (let match = token.exec(text); match; match = token.exec(text)) {
    const [word] = match;
    const line = piece === '' ? (/.*/.exec(text.slice(match.index))?.[0] ?? '') : '';
    if (word.startsWith('\\') || bare[dialect].test(line)) {
      const command = word.startsWith('\\') ? word : `\\${line}`;
      const after = match.index + (line || word).length;
      if (after === text.length && !isWhole) break;
      // An unfinished statement goes on after the command, unless that is meant to send or clear it.
      const kept = /^\\[gGr]/.test(word) ? '' : piece;
      end(command, after);
      piece = begun = kept;
    } else if (word === ';' && /^copy\b[^]*\bfrom stdin\s*$/i.test(piece)) {
      const [data] = /^[^]*?\n\\\.(?![^\r\n;])/.exec(text.slice(match.index)) ?? [];
      if (data === undefined && !isWhole) break;
      end(piece + (data ?? `${text.slice(match.index).trimEnd()}\n\\.`), match.index + (data ?? text).length);
    } else if (word === ';') end(piece, token.lastIndex);
    // MySQL runs what is in its versioned comments.
    else if (dialect === 'mysql' && /^\/\*![^]*\*\/$/.test(word)) piece += word.replace(/^\/\*!\d*|\*\/$/g, '');
    else if (/^(--|\/\*[^]*\*\/$)/.test(word) || (dialect === 'mysql' && word.startsWith('#'))) piece &&= `${piece} `;
    else if (piece !== '' || word.trim() !== '') piece += word;
  }
  if (isWhole) end(piece, text.length);
  return { pieces, rest: begun + text.slice(start) };
}
