import { readFileSync } from 'node:fs';

/*
 * Small stack files with mistakes and peculiarities of YAML. Keys that begin with `x-` may have any value, and the
 * client prints their parsed values. Each line of stack-files.txt is a file, written for `printf`; lines with `##` are
 * headings.
 */
const path = new URL('./stack-files.txt', import.meta.url);
const command = ' | docker stack config -c -';

/** The command lines that print each file's content or its mistake. */
export const stackLines = (): string[] =>
  readFileSync(path, 'utf8')
    .split('\n')
    .filter((line) => line !== '' && !line.startsWith('##'))
    .map(
      (line) =>
        `printf ${line.startsWith('-') ? '-- ' : ''}'${line.replaceAll('%', '%%').replaceAll("'", String.raw`'\''`)}'${command}`,
    );

export const isAboutStackFile = (line: string): boolean => line.startsWith('printf ') && line.endsWith(command);
