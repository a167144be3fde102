import { endOf, tokenize, type Token } from './tokens.ts';

export interface SimpleCommand {
  /** Without its redirections. */
  readonly words: Token[];
  /** The files that its output is redirected to. */
  readonly writes: string[];
  /** The tokens of its command substitutions. */
  readonly substitutions: (readonly Token[])[];
  /** The lines of its here-document, if it has one, with the delimiter. */
  input?: string;
}

/** Groups tokens into the commands between their operators. */
export function simpleCommands(tokens: Iterable<Token>): SimpleCommand[] {
  const commands: SimpleCommand[] = [];
  let previous: Token | undefined;
  let reader: SimpleCommand | undefined;
  for (const token of tokens) {
    if (token.kind !== 'operator' && (!previous || previous.kind === 'operator'))
      commands.push({ words: [], writes: [], substitutions: [] });
    if (token.kind === 'word') {
      const { words, writes, substitutions } = commands.at(-1)!;
      if (previous?.kind !== 'redirection') words.push(token);
      else if (/>\|?$/.test(previous.text)) writes.push(token.value);
      substitutions.push(...token.substitutions);
    }
    if (token.kind === 'redirection' && /^<<-?$/.test(token.text)) reader = commands.at(-1);
    if (token.kind === 'operator' && token.value === '\n' && reader) reader.input ??= token.text;
    previous = token;
  }
  return commands;
}

export const valuesOf = (words: readonly Token[]): string[] => words.map(({ value }) => value);

/** The words of each simple command, including those in substitutions. */
export const wordListsIn = (tokens: Iterable<Token>): string[][] =>
  simpleCommands(tokens).flatMap(({ words, substitutions }) => [
    valuesOf(words),
    ...substitutions.flatMap(wordListsIn),
  ]);

/** The parts of a line between `;`, `&&` and newlines, as they are written. */
export function statementsIn(line: string): string[] {
  const separators = [...tokenize(line)].filter(({ kind, value }) => kind === 'operator' && /[;\n]|&&/.test(value));
  return [0, ...separators.map(endOf)].flatMap((start, i) => line.slice(start, separators[i]?.start).trim() || []);
}
