import { Failure } from '../../failure.ts';
import { absolute, directoryOf } from './paths.ts';
import { MissingFile, notFound, type Reading } from './reading.ts';
import type { ProjectRequest } from './types.ts';

/* Where a Compose project comes from: its files, folder, variables and name. */

const usual = ['compose.yaml', 'compose.yml', 'docker-compose.yml', 'docker-compose.yaml'];
/** The first of these beside a file that was found is merged into it. */
const overrides = ['compose', 'docker-compose'].flatMap((name) => [`${name}.override.yml`, `${name}.override.yaml`]);

function firstFound(reading: Reading, directory: string, names: readonly string[], what: string): string[] {
  const found = names.map((name) => absolute(directory, name)).filter((path) => reading.kindOf(path));
  if (found.length > 1) {
    reading.warn(`Found multiple ${what} files with supported names: ${found.join(', ')}`);
    reading.warn(`Using ${found[0]}`);
  }
  return found.slice(0, 1);
}

/** The files in a directory, or in the nearest one above it that has any. */
function search(reading: Reading, directory: string, searchesParents = true): string[] {
  const found = firstFound(reading, directory, usual, 'config');
  if (found.length > 0) return [...found, ...firstFound(reading, directory, overrides, 'override')];
  if (directory === '/' || !searchesParents) throw new Failure('no configuration file provided: not found');
  return search(reading, directoryOf(directory));
}

function filesOfVariable(reading: Reading, directory: string, variables: ReadonlyMap<string, string>): string[] {
  const names = variables.get('COMPOSE_FILE')?.split(variables.get('COMPOSE_PATH_SEPARATOR') || ':') ?? [];
  return names.filter(Boolean).map((name) => {
    const path = absolute(directory, name);
    if (reading.kindOf(path)) return path;
    const why = `compose file ${JSON.stringify(name)} set by COMPOSE_FILE environment variable is invalid`;
    throw new MissingFile(path, `${why}: ${notFound(path)}`);
  });
}

export const commaList = (text = ''): string[] =>
  text
    .split(',')
    .map((each) => each.trim())
    .filter(Boolean);

interface Location {
  readonly paths: readonly string[];
  readonly directory: string;
  readonly variables: ReadonlyMap<string, string>;
}

/** Throws Failure. */
export function locate(reading: Reading, request: ProjectRequest): Location {
  const { directory: current, projectDirectory, variables: shell = new Map<string, string>() } = request;
  const directoryFor = (paths: readonly string[]): string => {
    const first = paths.find((path) => path !== '-');
    return absolute(current, projectDirectory || (first === undefined ? '.' : directoryOf(first)));
  };
  const envFiles = request.envFiles?.length ? request.envFiles : commaList(shell.get('COMPOSE_ENV_FILES'));
  const usesDotEnv = envFiles.length === 0 && !/^(1|t|true)$/i.test(shell.get('COMPOSE_DISABLE_ENV_FILE') ?? '');
  const missing = (path: string): string => `couldn't find env file: ${path}`;

  // The first variables may name the files, whose folder may then have a `.env` of its own.
  let paths = (request.files ?? []).map((path) => (path === '-' ? path : absolute(current, path)));
  const start = directoryFor(paths);
  const first = usesDotEnv ? reading.dotEnvOf(start) : envFiles.map((path) => absolute(current, path));
  const variables = reading.withEnvFiles(shell, first, missing);
  if (paths.length === 0) paths = filesOfVariable(reading, current, variables);
  if (paths.length === 0) paths = search(reading, start, request.searchesParents);
  const directory = directoryFor(paths);
  const second = usesDotEnv && directory !== start ? reading.dotEnvOf(directory) : [];
  return { paths, directory, variables: reading.withEnvFiles(variables, second, missing) };
}

/** A project's name as Compose makes it of a folder's, or of `name:` in a file (compose-go NormalizeProjectName). */
const normalName = (text: string): string =>
  text
    .toLowerCase()
    .replace(/[^-_a-z0-9]/g, '')
    .replace(/^[-_]+/, '');

/**
 * The project's name. Throws Failure.
 *
 * @param given by a flag or a variable
 * @param written the value of `name:` in its files
 */
export function projectName(given: string | undefined, written: string, directory: string): string {
  const name = normalName(given || written) || normalName(directory.split('/').at(-1) ?? '');
  if (given && given !== name)
    throw new Failure(
      `invalid project name ${JSON.stringify(given)}: must consist only of lowercase alphanumeric characters, hyphens, and underscores as well as start with a letter or number`,
    );
  if (name === '') throw new Failure('project name must not be empty');
  return name;
}
