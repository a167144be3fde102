import { existsSync, readdirSync, readFileSync, rmdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, isAbsolute, join, relative, resolve } from 'node:path';
import { filesIn } from '../course/files/files-in.ts';

/** Lists the files of the last build. Only those are ever removed. */
const listFile = '.swarmbox-files';

/** Files that people put beside a site for its host. */
const isForHost = (name: string): boolean => name.startsWith('.') || ['CNAME', '_headers', '_redirects'].includes(name);

/** The folder into which an author builds a site, again and again. */
export class OutputFolder {
  readonly path: string;

  constructor(path: string) {
    this.path = path;
  }

  /** Why a site must not be written here; undefined if it may. */
  get problem(): string | undefined {
    if (!existsSync(this.path)) return undefined;
    if (!statSync(this.path).isDirectory()) return `${this.path} is a file. Name a folder with --out.`;
    return this.hasOtherFiles
      ? `${this.path} has files that \`swarmbox build\` didn't write. Name a new or empty folder with --out.`
      : undefined;
  }

  /** Whether it has files, but no list from an earlier build. */
  get hasOtherFiles(): boolean {
    const names = existsSync(this.path) ? readdirSync(this.path) : [];
    return !names.includes(listFile) && !names.every(isForHost);
  }

  /** Notes the files of a new build, and removes those that only the last one had. */
  replaceList(files: readonly string[]): void {
    const list = join(this.path, listFile);
    const earlier = existsSync(list) ? readFileSync(list, 'utf8').split(/\r?\n/) : [];
    for (const file of earlier.filter((each) => !files.includes(each))) this.#remove(resolve(this.path, file));
    writeFileSync(list, files.join('\n'));
  }

  /** For a folder that holds nothing but builds and files for the host, and so needs no list. */
  removeAllBut(files: readonly string[]): void {
    const kept = new Set(files.map((file) => resolve(this.path, file)));
    for (const path of filesIn(resolve(this.path)))
      if (!kept.has(path) && !isForHost(relative(this.path, path))) this.#remove(path);
  }

  #remove(path: string): void {
    if (!this.#contains(path) || !statSync(path, { throwIfNoEntry: false })?.isFile()) return;
    rmSync(path);
    for (
      let folder = dirname(path);
      this.#contains(folder) && readdirSync(folder).length === 0;
      folder = dirname(folder)
    )
      rmdirSync(folder);
  }

  #contains(path: string): boolean {
    const inside = relative(this.path, path);
    return inside !== '' && !inside.startsWith('..') && !isAbsolute(inside);
  }
}
