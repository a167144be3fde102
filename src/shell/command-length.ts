import { endOf, tokenize } from './tokens.ts';

const closers = new Map(
  Object.entries({ '(': ')', '{': '}', if: 'fi', case: 'esac', for: 'done', while: 'done', until: 'done' }),
);

/** After these, a word is the name of a command or a keyword. */
const beforeCommand = /^(?:[\n;&|(){]+|then|else|do)$/;

/** The number of lines that the first command of a text takes, with its continuation lines and here-documents. */
export function commandLength(text: string): number {
  const open: string[] = [];
  let last = ';';
  for (const token of tokenize(text)) {
    const { kind, start } = token;
    // A stray quotation mark is a mistake in one command, which mustn't swallow those below it.
    if (kind === 'unclosed' && /['"`]/.test(token.text) && /\n\s*\S/.test(text.slice(start)))
      return commandLength(text.slice(0, start) + text.slice(start).replaceAll(token.text, '_'));
    const written = kind === 'operator' ? token.value : token.text;
    if (written === '\n') {
      if (/^(?:\|[|&]?|&&)$/.test(last)) continue;
      if (open.length === 0 && endOf(token) < text.length) return text.slice(0, endOf(token) - 1).split('\n').length;
    } else if (kind === 'operator' || beforeCommand.test(last)) {
      if (written === open.at(-1)) open.pop();
      else if (closers.has(written)) open.push(closers.get(written)!);
    }
    last = written;
  }
  return text.trimEnd().split('\n').length;
}
