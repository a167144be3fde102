import { Failure } from '../../failure.ts';
import type { Part } from './parts.ts';
import type { Scope } from './load.ts';
import { absolute } from './paths.ts';
import { notFound, type Reading } from './reading.ts';
import type { EnvFile, Service } from './types.ts';
import { Variables } from './variables.ts';

/** What the `env_file` and `label_file` of a service add to it. */
export type Additions = Readonly<Record<'environment' | 'labels', ReadonlyMap<string, Part>>>;

/** Throws Failure. */
export function readServiceFiles(reading: Reading, project: Scope, service: Service): Additions {
  const own = new Map(Object.entries(service.environment ?? {}));
  const variables = new Variables((name) => project.variables.get(name) ?? own.get(name) ?? undefined, reading.warn);
  const read = (files: readonly EnvFile[], what: string): Map<string, Part> => {
    const found = new Map<string, Part & { content: string }>();
    for (const { path, required = true, format } of files) {
      const file = absolute(project.directory, path);
      if (!required && !reading.kindOf(file)) continue;
      const text = reading.read(file, `${what} file ${file} not found: ${notFound(file)}`);
      if (format !== undefined && format !== 'raw')
        throw new Failure(`unsupported env_file format ${JSON.stringify(format)}`);
      const assignments = format
        ? variables.readRawEnvFile(text)
        : variables.readEnvFile(file, text, (name) => found.get(name)?.content);
      const source = { ...project, file, document: 0 };
      for (const [name, { value, written }] of assignments)
        found.set(name, { content: value, source, path: [name], written });
    }
    return found;
  };
  return {
    environment: read(service.env_file ?? [], 'env'),
    labels: read(
      (service.label_file ?? []).map((path) => ({ path })),
      'label',
    ),
  };
}

/** The service's own values take precedence. */
export function withAdditions(service: Service, additions: Additions): Service {
  const sections = (['environment', 'labels'] as const)
    .filter((key) => additions[key].size > 0)
    .map((key) => {
      const added = [...additions[key]].map(([name, { content }]) => [name, content] as const);
      return [key, { ...Object.fromEntries(added), ...service[key] }] as const;
    });
  return { ...service, ...Object.fromEntries(sections) };
}
