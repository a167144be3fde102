import { quoted } from './shell-word.ts';

/*
 * A file that a lesson's text shows is saved by a command, so that it lands in the terminal's working directory and can
 * be a part of hints and solutions. The delimiter tells it apart from a here-document that the author wants to show.
 */

export interface SavedFile {
  /** It may be relative. */
  readonly path: string;
  /** It ends with a newline. */
  readonly content: string;
}

/** Unlike `shellWord`, this leaves `~` to the shell. */
const pathWord = (name: string): string => (/^[\w./~-]+$/.test(name) ? name : quoted(name));

export function commandToSave({ path, content }: SavedFile): string {
  let end = 'END_OF_FILE';
  while (content.split('\n').includes(end)) end += '_';
  const [, folder] = /^(?!\.\/[^/]*$)(.+)\//.exec(path) ?? [];
  return `${folder ? `mkdir -p ${pathWord(folder)} && ` : ''}cat > ${pathWord(path)} <<'${end}'\n${content}${end}`;
}

/** The reverse of `commandToSave`; undefined for any other command. */
export function fileSavedBy(line: string): SavedFile | undefined {
  const [, word = '', , content = ''] = /cat > (.+) <<'(\w+)'\n([^]*)\2$/.exec(line) ?? [];
  const file = { path: word.replace(/^'|'$/g, '').replaceAll("'\\''", "'"), content };
  return commandToSave(file) === line ? file : undefined;
}
