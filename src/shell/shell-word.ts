/** A text in single quotes, so that a shell expands nothing in it. */
export const quoted = (text: string): string => `'${text.replaceAll("'", "'\\''")}'`;

/** A text as one word of a command for people to read, with quotes only if it needs them. */
export const shellWord = (text: string): string => (/^[\w./:@=+,][\w./:@=+,-]*$/.test(text) ? text : quoted(text));
