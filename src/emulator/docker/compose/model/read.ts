import { messageOf } from '../../failure.ts';
import { checkConsistency } from './consistency.ts';
import { completed } from './defaults.ts';
import { Loader, type ParsedFile, type Scope } from './load.ts';
import { commaList, locate, projectName } from './locate.ts';
import { originOf, partAt, valueOf, type Part } from './parts.ts';
import { MissingFile, Reading } from './reading.ts';
import { composeFile } from './schema.ts';
import { enabledServices, withDependencies } from './select.ts';
import { readServiceFiles, withAdditions, type Additions } from './service-files.ts';
import { dictOf } from './shapes.ts';
import type { ComposeProject, Path, ProjectFiles, ProjectRequest, ProjectResult, ResolvedProject } from './types.ts';
import { Variables } from './variables.ts';

/** Reads a Compose project as `docker compose` does. */
export function readProject(files: ProjectFiles, request: ProjectRequest): ProjectResult {
  const reading = new Reading(files);
  try {
    return { ok: true, ...resolve(reading, request), warnings: reading.warnings, filesRead: [...reading.paths] };
  } catch (error) {
    // The parsers of ports, mounts and YAML throw plain errors. This one can only be a bug.
    if (error instanceof TypeError) throw error;
    return {
      ok: false,
      message: messageOf(error),
      missingFile: error instanceof MissingFile ? error.path : undefined,
      warnings: reading.warnings,
      filesRead: [...reading.paths],
    };
  }
}

/** The last `name:` in the files. Its warnings come later, with those of the whole file. */
function writtenName(files: readonly ParsedFile[], variables: ReadonlyMap<string, string>): string {
  const names = files.flatMap(({ documents }) => documents.map(({ value }) => dictOf(value)['name']));
  const name = names.findLast((each): each is string => typeof each === 'string' && each !== '') ?? '';
  return new Variables(
    (key) => variables.get(key),
    () => undefined,
  ).interpolate(name, ['name']);
}

function projectOf(root: Part | undefined, name: string, scope: Scope): ComposeProject {
  const content = completed(root ? dictOf(valueOf(root)) : {}, {
    project: name,
    lookup: (key) => scope.variables.get(key),
    contextOf: (service) =>
      scope.resolvesPaths ? (partAt(root, 'services', service, 'build')?.source ?? scope).projectDirectory : '.',
  });
  const empty = { services: {}, networks: {}, volumes: {}, secrets: {}, configs: {}, models: {} };
  // The schema has checked what the type says.
  return { ...empty, ...dictOf(composeFile.show(content, 'model')), name };
}

function resolve(reading: Reading, request: ProjectRequest): ResolvedProject {
  const { services: named = [], readsFilesOf = 'all', resolvesPaths = true, checksConsistency = true } = request;
  const { paths, directory, variables: found } = locate(reading, request);
  const loader = new Loader(reading, request.rewrite);
  const files = paths.map((path) => loader.parse(path));
  const name = projectName(request.name || found.get('COMPOSE_PROJECT_NAME'), writtenName(files, found), directory);
  const variables = new Map([...found, ['COMPOSE_PROJECT_NAME', name]]);
  const { readsNewerKeys = false } = request;
  const scope = {
    directory,
    projectDirectory: directory,
    variables,
    resolvesPaths,
    readsNewerKeys,
    warn: reading.warn,
  };
  const root = loader.merge(files, scope);
  const whole = projectOf(root, name, scope);

  const all = new Map(Object.entries(whole.services));
  const profiles = request.profiles?.length ? request.profiles : commaList(variables.get('COMPOSE_PROFILES'));
  const enabled = new Map(enabledServices(all, profiles, named));
  if (checksConsistency) checkConsistency(whole, enabled);

  const additions = new Map<string, Additions>();
  if (readsFilesOf !== 'none')
    for (const [key, service] of withDependencies(enabled, readsFilesOf === 'named' ? named : [])) {
      const added = readServiceFiles(reading, scope, service);
      additions.set(key, added);
      enabled.set(key, withAdditions(service, added));
    }
  const addedAt = ([section, service, key, entry]: Path): Part | undefined =>
    section === 'services' && (key === 'environment' || key === 'labels') && entry !== undefined
      ? additions.get(String(service))?.[key].get(String(entry))
      : undefined;

  return {
    project: { ...whole, services: Object.fromEntries(enabled) },
    disabledServices: Object.fromEntries([...all].filter(([key]) => !enabled.has(key))),
    directory,
    composeFiles: paths,
    variables,
    originOf(path) {
      const part = partAt(root, ...path) ?? addedAt(path);
      return part && originOf(part);
    },
  };
}
