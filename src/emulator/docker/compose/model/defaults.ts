import { textOf, type Dict } from '../../../text/yaml/value.ts';
import type { Lookup } from '../../compose-file/interpolate.ts';
import { resourceKinds } from './select.ts';
import { dictOf, listOf, mapValues } from './shapes.ts';

/* Writes out what a merged model leaves implicit: names, the default network and dependencies. */

interface Surroundings {
  readonly project: string;
  readonly lookup: Lookup;
  /** The build context of a service that names none. */
  readonly contextOf: (service: string) => string;
}

function completeBuild(build: Dict, context: string, lookup: Lookup): Dict {
  const args = Object.entries(dictOf(build['args'])).map(([name, value]) => [name, value ?? lookup(name)] as const);
  return {
    ...(build['dockerfile_inline'] ? {} : { dockerfile: 'Dockerfile' }),
    context,
    ...build,
    args: Object.fromEntries(args.filter(([, value]) => value !== undefined)) as Dict,
  };
}

/** A service depends on those that it links to, or whose namespaces or volumes it shares. */
function impliedDependencies(service: Dict): Dict {
  const names = (key: string): string[] => listOf(service[key]).map((each) => textOf(each).replace(/:.*/, ''));
  const shared = ['network_mode', 'ipc', 'pid', 'uts', 'cgroup'].flatMap(
    (key) => /^service:(.*)/.exec(textOf(service[key] ?? ''))?.[1] ?? [],
  );
  const on = (others: readonly string[], restart: boolean): Dict =>
    Object.fromEntries(others.map((name) => [name, { condition: 'service_started', restart, required: true }]));
  return {
    ...on(
      names('volumes_from').filter((name) => name !== 'container'),
      false,
    ),
    ...on([...names('links'), ...shared], true),
  };
}

function completeService(service: Dict, name: string, { contextOf, lookup }: Surroundings): Dict {
  const dependencies = mapValues(dictOf(service['depends_on']), (each) => ({ required: true, ...dictOf(each) }));
  const isAttached =
    Boolean(service['network_mode'] || service['provider']) || Object.keys(dictOf(service['networks'])).length > 0;
  return {
    ...service,
    ...(service['build'] ? { build: completeBuild(dictOf(service['build']), contextOf(name), lookup) } : {}),
    ...(isAttached ? {} : { networks: { default: null } }),
    depends_on: { ...impliedDependencies(service), ...dependencies },
    secrets: listOf(service['secrets'])
      .map(dictOf)
      .map((secret) => ({ target: `/run/secrets/${textOf(secret['source'] ?? '')}`, ...secret })),
  };
}

const completeResource = (resource: Dict, key: string, project: string): Dict => ({
  ...resource,
  name: resource['name'] || (resource['external'] ? key : `${project}_${key}`),
});

export function completed(model: Dict, around: Surroundings): Dict {
  const declared: Dict = { ...model, networks: { default: null, ...dictOf(model['networks']) } };
  const sections = resourceKinds
    .filter((kind) => kind !== 'models')
    .map(
      (kind) =>
        [
          kind,
          mapValues(dictOf(declared[kind]), (each, key) => completeResource(dictOf(each), key, around.project)),
        ] as const,
    );
  return {
    ...model,
    name: around.project,
    services: mapValues(dictOf(model['services']), (service, name) => completeService(dictOf(service), name, around)),
    ...Object.fromEntries(sections),
  };
}
