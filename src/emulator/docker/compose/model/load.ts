import { isDict } from '../../../text/yaml/value.ts';
import { Failure } from '../../failure.ts';
import { interpolated, parseDocuments, type Document } from './documents.ts';
import {
  changeField,
  derived,
  entriesOf,
  fieldsOf,
  hasEntries,
  mapFields,
  partAt,
  textAt,
  untagged,
  valueOf,
  withFields,
  withoutFields,
  type Part,
  type Source,
} from './parts.ts';
import { absolute, directoryOf } from './paths.ts';
import { notFound, type Reading } from './reading.ts';
import { composeFile } from './schema.ts';
import { resourceKinds } from './select.ts';
import { service as serviceShape } from './service.ts';
import type { ProjectRequest } from './types.ts';

/* Merges Compose files into one long form, with what they include and what their services extend. */

/** What all files of a project, or of an included project, have in common. */
export type Scope = Omit<Source, 'file' | 'document'>;

export interface ParsedFile {
  readonly path: string;
  readonly documents: readonly Document[];
}

const textsAt = (part: Part, key: string): string[] => entriesOf(partAt(part, key)).map((each) => textAt(each));

export class Loader {
  readonly #reading: Reading;
  readonly #rewrite: ProjectRequest['rewrite'];

  constructor(reading: Reading, rewrite: ProjectRequest['rewrite']) {
    this.#reading = reading;
    this.#rewrite = rewrite;
  }

  parse(path: string): ParsedFile {
    return { path, documents: parseDocuments(this.#reading.read(path)) };
  }

  /**
   * Merges files; later ones take precedence. Throws Error.
   *
   * @param including the files through which they are included
   */
  merge(files: readonly ParsedFile[], scope: Scope, including: readonly string[] = []): Part | undefined {
    let merged: Part | undefined;
    for (const file of files)
      for (const document of this.#documentsOf(file, scope)) {
        const include = partAt(document, 'include');
        if (include && include.content !== null && !hasEntries(include))
          throw new Failure(`\`include\` must be a list, got ${textAt(include)}`);
        const own = composeFile.read(include?.content === null ? withoutFields(document, 'include') : document);
        if (partAt(own, 'version'))
          scope.warn(
            `${file.path}: the attribute \`version\` is obsolete, it will be ignored, please remove it to avoid potential confusion`,
          );
        const whole = this.#withExtended(this.#withIncluded(own, scope, [...including, file.path]));
        merged = merged ? composeFile.merge(merged, whole) : whole;
      }
    return merged;
  }

  #documentsOf({ path, documents }: ParsedFile, scope: Scope): Part[] {
    const parts = documents.map((each, document) => interpolated(each, { ...scope, file: path, document }));
    const kept = this.#rewrite?.(parts.map(valueOf)).map((value, i) => derived(parts[i] as Part, value)) ?? parts;
    if (kept.some((part) => !isDict(part.written))) throw new Failure('top-level object must be a mapping');
    return kept;
  }

  /** An included project has its own folder and variables. What is already defined takes precedence over it. */
  #withIncluded(own: Part, scope: Scope, including: readonly string[]): Part {
    let whole = withoutFields(own, 'include', 'version');
    for (const entry of entriesOf(partAt(own, 'include'))) {
      const resolve = (path: string): string => absolute(scope.directory, path);
      const paths = textsAt(entry, 'path').map(resolve);
      const again = paths.find((path) => including.includes(path));
      if (again) throw new Failure(`include cycle detected:\n${[...including, again].join('\n include ')}`);
      const directory = resolve(textAt(entry, 'project_directory') || directoryOf(paths[0] ?? '.'));
      const given = textsAt(entry, 'env_file').map(resolve);
      const envFiles = given.length > 0 ? given : this.#reading.dotEnvOf(directory);
      const variables = this.#reading.withEnvFiles(scope.variables, envFiles, notFound);
      const files = paths.map((path) => this.parse(path));
      const included = this.merge(files, { ...scope, directory, projectDirectory: directory, variables }, including);
      const sections = [...fieldsOf(included)].filter(
        ([key]) => key === 'services' || key === 'jobs' || resourceKinds.some((kind) => kind === key),
      );
      whole = composeFile.merge(untagged(withFields(own, sections)), whole);
    }
    return whole;
  }

  #withExtended(document: Part): Part {
    const opened = new Map<string, Part | undefined>();
    const open = (path: string, { source }: Part): Part | undefined => {
      if (!opened.has(path)) {
        const documents = this.#documentsOf(this.parse(path), { ...source, directory: directoryOf(path) });
        opened.set(path, partAt(documents[0], 'services'));
      }
      return opened.get(path);
    };

    /**
     * @param siblings finds another service of the same file
     * @param chain the services that extend this one
     */
    const extend = (
      name: string,
      service: Part,
      siblings: (name: string) => Part | undefined,
      chain: readonly string[],
    ): Part => {
      const reference = partAt(service, 'extends');
      if (!reference) return service;
      const own = withoutFields(service, 'extends');
      if (reference.content === null) return own;
      const [wanted, file] = [textAt(reference, 'service'), textAt(reference, 'file')];
      const cannot = (path: string, why: string): Failure =>
        new Failure(`cannot extend service "${name}" in ${path}: ${why}`);
      const link = `${name} in ${reference.source.file}`;
      if (!wanted) throw new Failure(`extends.${name}.service is required`);
      if (chain.includes(link)) throw new Failure(`Circular reference:\n  ${[...chain, link].join('\n  extends ')}`);
      let find = siblings;
      if (file) {
        const path = absolute(reference.source.directory, file);
        const services = open(path, reference);
        if (!services) throw cannot(path, 'no services section');
        // The other services of that file may be invalid.
        find = (key) => {
          const found = partAt(services, key);
          return found && serviceShape.read(found);
        };
      }
      const base = find(wanted);
      if (!base) throw cannot(reference.source.file, `service "${wanted}" not found${file && ` in ${file}`}`);
      const merged = serviceShape.merge(untagged(extend(wanted, base, find, [...chain, link])), own);
      return { ...service, content: merged.content };
    };

    return changeField(document, 'services', (services) =>
      mapFields(services, (service, name) => extend(name, service, (key) => partAt(services, key), [])),
    );
  }
}
