import { readFileSync } from 'node:fs';

/*
 * Command lines with templates, one for each line of tests/conformance/differential/templates.txt. In that file, `> inspect x
 * --format` sets the command for the templates below it.
 */
const path = new URL('./templates.txt', import.meta.url);

/** Quotes a text as one word of a shell line. */
const word = (text: string): string => `'${text.replaceAll("'", `'\\''`)}'`;

export const templateLines = (): string[] =>
  readFileSync(path, 'utf8')
    .split('\n> ')
    .flatMap((section) => {
      const [command = '', ...templates] = section.replace(/^> /, '').split('\n');
      return templates.filter((template) => template !== '').map((template) => `docker ${command} ${word(template)}`);
    });
