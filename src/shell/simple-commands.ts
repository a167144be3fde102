/** A quoted string, an escaped character, a redirection, an operator, blanks, or any other text. */
const token = /'[^']*'?|"(?:\\[^]|[^"\\])*"?|\\[^]?|&?>>?&?|<<?<?|[;&|()`\n]|[ \t]+|[^'"\\<>;&|()` \t\n]+/g;
const hereDocument = /(<<-?\s*['"]?(\w+)['"]?[^\n]*)\n(?:[^]*?\n)??\t*\2(?=\n|$)/g;

export interface SimpleCommand {
  /** Without quotes and redirections. */
  readonly words: string[];
  /** The files that its output is redirected to. */
  readonly writes: string[];
}

/** Splits a command line into its simple commands, roughly as a shell does. Nothing is expanded. */
export function simpleCommands(text: string): SimpleCommand[] {
  const commands: SimpleCommand[] = [{ words: [], writes: [] }];
  let word: string | undefined;
  let redirection = '';
  const endWord = (): void => {
    if (word === undefined) return;
    const { words, writes } = commands.at(-1)!;
    if (redirection === '') words.push(word);
    else if (redirection.endsWith('>')) writes.push(word);
    [word, redirection] = [undefined, ''];
  };
  let inComment = false;
  for (const [found] of text.replace(hereDocument, '$1').matchAll(token)) {
    inComment = found !== '\n' && (inComment || (word === undefined && found.startsWith('#')));
    if (inComment) continue;
    if (/^&?[<>]/.test(found)) {
      // A number before it is a file descriptor.
      if (/^\d$/.test(word ?? '')) word = undefined;
      endWord();
      redirection = found;
    } else if (/^[;&|()`\n]$/.test(found)) {
      endWord();
      commands.push({ words: [], writes: [] });
    } else if (/^[ \t]/.test(found)) endWord();
    else word = (word ?? '') + unquoted(found);
  }
  endWord();
  return commands;
}

function unquoted(text: string): string {
  if (text.startsWith("'")) return text.replace(/^'|'$/g, '');
  if (text.startsWith('"')) return text.replace(/^"|"$/g, '').replace(/\\(["\\$`])/g, '$1');
  return text.replace(/^\\/, '');
}
