import { rfc3339, type Co } from '../../sim/index.ts';
import { parseYaml } from '../../text/yaml/decode.ts';
import { isDict, type Dict } from '../../text/yaml/value.ts';
import type { Call } from '../command.ts';
import { readInput } from '../local-files.ts';
import { Failure, messageOf } from '../failure.ts';
import { Variables } from './variables.ts';

/* Where a Compose project comes from: its files, variables, name and profiles. */

const usual = ['compose.yaml', 'compose.yml', 'docker-compose.yml', 'docker-compose.yaml'];
/** The first of these beside a file that was found is merged into it. */
const overrides = ['compose', 'docker-compose'].flatMap((name) => [`${name}.override.yml`, `${name}.override.yaml`]);

/** The files of `-f`, or those found in this directory or one above it. */
function filesOf({ self, flags }: Call): string[] {
  const given = flags.all('file');
  if (given.length > 0) return given.map((path) => (path === '-' ? path : self.resolve(path)));
  const { files } = self.space;
  for (let directory = self.resolve('.'); ; directory = directory.replace(/\/[^/]*$/, '')) {
    const found = usual.find((name) => files.exists(`${directory}/${name}`));
    const override = overrides.find((name) => files.exists(`${directory}/${name}`)) ?? [];
    if (found) return [found].concat(override).map((name) => `${directory}/${name}`);
    if (directory === '' || directory === '/') throw new Failure('no configuration file provided: not found');
  }
}

/** Adds variables from the files of `--env-file`, or from `.env`, unless the client's environment has them. */
function* readEnvironment(call: Call, directory: string): Co<void> {
  const { self, flags } = call;
  const given = flags.all('env-file').map((path) => self.resolve(path));
  const missing = given.find((path) => !self.space.files.exists(path));
  if (missing) throw new Failure(`couldn't find env file: ${missing}`);
  const variables = new Variables((name) => self.env.get(name));
  let found = new Map<string, string>();
  const usualFile = `${directory}/.env`;
  for (const path of given.length > 0 ? given : self.space.files.exists(usualFile) ? [usualFile] : [])
    found = variables.readEnvFile(path, yield* readInput(call.self, path), found);
  for (const warning of variables.warnings) yield* warn(call, warning);
  for (const [name, value] of found) if (!self.env.has(name)) self.env.set(name, value);
}

/** Finds the project's files and directory, and adds its variables to the client's environment. Throws Failure. */
export function* sourcesOf(call: Call): Co<{ paths: string[]; directory: string }> {
  const paths = filesOf(call);
  const directory = call.self.resolve(call.flags.text('project-directory') || `${paths[0] ?? '.'}/..`);
  yield* readEnvironment(call, directory);
  return { paths, directory };
}

/** Throws Failure. */
export function parseFile(text: string): Dict {
  try {
    const content = parseYaml(text);
    if (isDict(content)) return content;
  } catch (error) {
    throw new Failure(messageOf(error));
  }
  throw new Failure('top-level object must be a mapping');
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
 * @param written the value of `name:` in its files
 */
export function projectName({ self, flags }: Call, written: string, directory: string): string {
  const given = flags.text('project-name') || self.env.get('COMPOSE_PROJECT_NAME');
  const name = normalName(given || written) || normalName(directory.split('/').at(-1) ?? '');
  if (given && given !== name)
    throw new Failure(
      `invalid project name ${JSON.stringify(given)}: must consist only of lowercase alphanumeric characters, hyphens, and underscores as well as start with a letter or number`,
    );
  if (name === '') throw new Failure('project name must not be empty');
  return name;
}

export function activeProfiles({ self, flags }: Call): readonly string[] {
  const given = flags.all('profile');
  return given.length > 0 ? given : (self.env.get('COMPOSE_PROFILES') ?? '').split(',');
}

export const obsoleteVersion = (path: string): string =>
  `${path}: the attribute \`version\` is obsolete, it will be ignored, please remove it to avoid potential confusion`;

/** A warning in Compose's log format, which is shorter on a terminal. */
export function* warn({ self }: Call, message: string): Co<void> {
  const time = `${rfc3339(self.clock.now).slice(0, 19)}Z`;
  yield* self.printError(
    self.stderr.terminal
      ? `\x1b[33mWARN\x1b[0m[0000] ${message.padEnd(44)} \n`
      : `time="${time}" level=warning msg=${JSON.stringify(message)}\n`,
  );
}
