/** Quotes a text for a shell; simple words are not changed unless `always`. */
export function shellQuote(text: string, always = false): string {
  if (/[\0-\x1f\x7f]/.test(text)) return `$'${ansi(text)}'`;
  if (!always && /^[\w@%+=:,./-]+$/.test(text)) return text;
  return `'${text.replace(/'/g, `'\\''`)}'`;
}

/** A word as bash's errors show it: quoted only if it has a control character, such as that of a Windows line ending. */
export const printable = (text: string): string => (/[\0-\x1f\x7f]/.test(text) ? shellQuote(text) : text);

const names: Readonly<Record<string, string>> = { '\n': 'n', '\t': 't', '\r': 'r', '\x1b': 'E', '\\': '\\', "'": "'" };

function ansi(text: string): string {
  return text.replace(/[\0-\x1f\x7f\\']/g, (c) =>
    names[c] ? `\\${names[c]}` : `\\${c.charCodeAt(0).toString(8).padStart(3, '0')}`,
  );
}

/** Quotes a text as `declare -p` does: in double quotes. */
export function doubleQuote(text: string): string {
  return `"${text.replace(/["\\$`]/g, '\\$&')}"`;
}

/** Escapes blanks and special characters of a file name with backslashes. */
export function backslash(text: string): string {
  return text.replace(/[\s'"\\$`!&;|<>(){}*?[\]#~]/g, '\\$&');
}
