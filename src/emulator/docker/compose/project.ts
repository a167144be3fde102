import type { Co } from '../../sim/index.ts';
import type { Call } from '../command.ts';
import { Failure } from '../failure.ts';
import { withDependencies } from './model/select.ts';
import type { ComposeProject, Dependency as Condition, Service } from './model/types.ts';
import { hasOlderRules, olderRequest } from './older-files.ts';
import { readOnHost } from './read-on-host.ts';

/** Another service that a service waits for before it starts. */
export interface Dependency extends Omit<Condition, 'condition'> {
  readonly service: string;
  /** `running_or_healthy` is what `--wait` waits for. */
  readonly condition: Condition['condition'] | 'running_or_healthy';
}

export interface ProjectService {
  readonly name: string;
  readonly spec: Service;
  /** The name in the file, or `<project>-<service>`. */
  readonly image: string;
  readonly waits: readonly Dependency[];
}

/** A project as the commands that manage its containers need it. */
export interface Project {
  readonly name: string;
  readonly directory: string;
  readonly files: readonly string[];
  /** The services, in the order of their dependencies. */
  readonly services: readonly ProjectService[];
  /** Services whose profile is inactive. */
  readonly asleep: readonly string[];
  readonly compose: ComposeProject;
}

/** Loads the project of a command line. Throws Failure. */
export function* projectOf(call: Call): Co<Project> {
  const read = yield* readOnHost(call, hasOlderRules(call) ? olderRequest : {});
  const { project: compose, directory, composeFiles: files } = read;
  const enabled = withDependencies(new Map(Object.entries(compose.services)), []);
  if (enabled.size === 0) throw new Failure('no service selected');
  const services = [...enabled].map(([name, spec]) => ({
    name,
    spec,
    image: spec.image ?? `${compose.name}-${name}`,
    waits: Object.entries(spec.depends_on ?? {}).flatMap(([service, need]) =>
      enabled.has(service) ? [{ service, ...need }] : [],
    ),
  }));
  return { name: compose.name, directory, files, compose, services, asleep: Object.keys(read.disabledServices) };
}

/** The services of a command line, or all, with their dependencies. Throws Failure. */
export function selected({ services }: Project, names: readonly string[], needs = false): readonly ProjectService[] {
  if (names.length === 0) return services;
  const wanted = new Set<string>();
  const want = (name: string): void => {
    const service = services.find((each) => each.name === name);
    if (!service) throw new Failure(`no such service: ${name}`);
    wanted.add(name);
    if (needs) for (const { service: need } of service.waits) if (!wanted.has(need)) want(need);
  };
  for (const name of names) want(name);
  return services.filter(({ name }) => wanted.has(name));
}
