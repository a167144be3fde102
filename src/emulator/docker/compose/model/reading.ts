import { Failure } from '../../failure.ts';
import type { ProjectFiles } from './types.ts';
import { Variables } from './variables.ts';

/** Files that include each other in several ways may otherwise be read billions of times. */
const MOST_READS = 2000;

/** The failure for a file that the project needs. */
export class MissingFile extends Failure {
  readonly path: string;

  constructor(path: string, message: string) {
    super(message);
    this.path = path;
  }
}

export const notFound = (path: string, operation = 'stat'): string => `${operation} ${path}: no such file or directory`;

/** One run of the reader: the files that it has read, and its warnings. */
export class Reading {
  readonly warnings: string[] = [];
  readonly paths = new Set<string>();
  readonly #files: ProjectFiles;
  #reads = 0;

  constructor(files: ProjectFiles) {
    this.#files = files;
  }

  readonly warn = (message: string): void => void this.warnings.push(message);

  kindOf(path: string): ReturnType<ProjectFiles['kindOf']> {
    return path === '-' ? 'file' : this.#files.kindOf(path);
  }

  /** @param missing the message if there is no such file */
  read(path: string, missing = notFound(path, 'open')): string {
    const kind = this.kindOf(path);
    if (kind === undefined) throw new MissingFile(path, missing);
    if (kind === 'directory') throw new Failure(`failed to read ${path}: read ${path}: is a directory`);
    if (++this.#reads > MOST_READS) throw new Failure(`Swarmbox reads at most ${MOST_READS} files for one project`);
    this.paths.add(path);
    return this.#files.read(path);
  }

  /** The `.env` of a folder, if it has one. A virtual environment of Python often has that name, too. */
  dotEnvOf(directory: string): string[] {
    const path = `${directory === '/' ? '' : directory}/.env`;
    return this.kindOf(path) === 'file' ? [path] : [];
  }

  /** Adds the variables of env files, unless they are already set. */
  withEnvFiles(
    variables: ReadonlyMap<string, string>,
    paths: readonly string[],
    missing: (path: string) => string,
  ): Map<string, string> {
    const scope = new Variables((name) => variables.get(name), this.warn);
    const found = new Map<string, string>();
    for (const path of paths)
      for (const [name, { value }] of scope.readEnvFile(path, this.read(path, missing(path)), (key) => found.get(key)))
        found.set(name, value);
    return new Map([...found, ...variables]);
  }
}
