import type { Co } from '../../../sim/index.ts';
import { textOf, type Dict, type Value } from '../../../text/yaml/value.ts';
import type { Call } from '../../command.ts';
import { readInput } from '../../local-files.ts';
import { Failure, messageOf } from '../../failure.ts';
import { obsoleteVersion, parseFile, projectName, sourcesOf, warn } from '../sources.ts';
import { Variables } from '../variables.ts';
import { withDefaults } from './defaults.ts';
import { composeFile } from './schema.ts';
import { dictOf, InvalidValue, listOf } from './shapes.ts';

/** The merged files of a project, in long form. */
export interface Model {
  readonly content: Dict;
  readonly name: string;
  readonly directory: string;
}

/** Runs `work` with the client's variables, and prints its warnings even if it fails. */
function* withVariables<T>(call: Call, work: (variables: Variables) => T): Co<T> {
  const variables = new Variables((name) => call.self.env.get(name));
  try {
    return work(variables);
  } finally {
    for (const warning of variables.warnings) yield* warn(call, warning);
  }
}

function* readFile(call: Call, path: string): Co<Dict> {
  const text = yield* readInput(call.self, path);
  const tag = /^[^#\n]*:[ \t]+(!reset|!override)\b/m.exec(text)?.[1];
  if (tag !== undefined) throw new Failure(`\`${tag}\` in a Compose file is not emulated by Swarmbox`);
  if (/^(\s|#.*)*$/.test(text)) throw new Failure('empty compose file');
  return parseFile(text);
}

function longForm(path: string, content: Value): Value {
  try {
    return composeFile.read(content, '');
  } catch (error) {
    throw new Failure(error instanceof InvalidValue ? `validating ${path}: ${error.message}` : messageOf(error));
  }
}

/** Loads the files of a command line. Throws Failure. */
export function* loadModel(call: Call): Co<Model> {
  const { self, flags } = call;
  const { paths, directory } = yield* sourcesOf(call);
  const files: Dict[] = [];
  for (const path of paths) files.push(yield* readFile(call, path));
  const written = files.findLast((file) => typeof file['name'] === 'string')?.['name'] ?? '';
  const name = projectName(
    call,
    textOf(yield* withVariables(call, (all) => all.interpolate(written, 'name'))),
    directory,
  );
  self.env.set('COMPOSE_PROJECT_NAME', name);
  let merged: Value = {};
  for (const [i, path] of paths.entries()) {
    const { name: _, ...file } = files[i] ?? {};
    const content = longForm(path, yield* withVariables(call, (variables) => variables.interpolate(file)));
    if ('version' in file) yield* warn(call, obsoleteVersion(path));
    merged = composeFile.merge(merged, content);
  }
  const resolve = (path: string): string => {
    if (flags.is('no-path-resolution') || path.startsWith('/')) return path;
    return self.resolve(path.startsWith('~') ? path.replace('~', self.env.get('HOME') ?? '') : `${directory}/${path}`);
  };
  const content = withDefaults(dictOf(merged), { project: name, lookup: (key) => self.env.get(key), resolve });
  return { content, name, directory };
}

/** A service whose `environment` includes the variables of its `env_file`. Throws Failure. */
export function* withEnvFiles(call: Call, { directory }: Model, { env_file: files, ...service }: Dict): Co<Dict> {
  let found = new Map<string, string>();
  for (const { path: written = '', required = true } of listOf(files).map(dictOf)) {
    const relative = textOf(written);
    const path = call.self.resolve(relative.startsWith('/') ? relative : `${directory}/${relative}`);
    if (call.self.space.files.exists(path)) {
      const [text, earlier] = [yield* readInput(call.self, path), found];
      found = yield* withVariables(call, (variables) => variables.readEnvFile(path, text, earlier));
    } else if (required) throw new Failure(`env file ${path} not found: stat ${path}: no such file or directory`);
  }
  return { ...service, environment: { ...Object.fromEntries(found), ...dictOf(service['environment']) } };
}
