import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join, sep } from 'node:path';
import type { Content, OutputFile } from '../model/convert/index.ts';

/* The folder that `swarmbox convert` writes. It may replace its own earlier result, but nothing that a person has touched. */

/** The result's files, in the format of `sha256sum`. */
const checksums = '.converted';

const lineOf = (path: string, content: Content): string =>
  `${createHash('sha256').update(content).digest('hex')}  ${path}`;

const filesIn = (folder: string): string[] =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((path) => !statSync(join(folder, path)).isDirectory())
    .map((path) => path.replaceAll(sep, '/'));

/** A file that writing a result to the folder would lose, if there is one. */
export function fileAtRisk(folder: string): string | undefined {
  if (!existsSync(folder)) return undefined;
  if (!statSync(folder).isDirectory()) return folder;
  const list = join(folder, checksums);
  const lines = existsSync(list) ? readFileSync(list, 'utf8').split('\n') : undefined;
  const isOurs = (path: string): boolean => {
    const content = readFileSync(join(folder, path));
    // The list asks the owner to add this line. The next stack file may have other lines to read, so it isn't kept.
    const unread = path === '.gitignore' ? String(content).replace(/^!\/stack\.yml\r?\n?(?![^])/m, '') : content;
    return path === checksums || [content, unread].some((each) => lines!.includes(lineOf(path, each)));
  };
  const found = lines ? filesIn(folder).find((path) => !isOurs(path)) : readdirSync(folder)[0];
  return found && join(folder, found);
}

/** Ask `fileAtRisk` first. */
export function writeResult(folder: string, files: readonly OutputFile[]): void {
  if (existsSync(folder)) for (const path of filesIn(folder)) rmSync(join(folder, path));
  const content = files.map((file) => `${lineOf(file.path, file.content)}\n`).join('');
  for (const { path, ...file } of [{ path: checksums, content, isPrivate: true }, ...files]) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), file.content, { flag: 'wx', mode: file.isPrivate ? 0o600 : 0o644 });
  }
}
