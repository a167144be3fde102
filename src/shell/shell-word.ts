/** A text as one word of a shell command, with nothing in it expanded. */
export const shellWord = (text: string): string => `'${text.replaceAll("'", "'\\''")}'`;
