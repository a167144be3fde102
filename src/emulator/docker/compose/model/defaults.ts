import { textOf, type Dict, type Value } from '../../../text/yaml/value.ts';
import type { Lookup } from '../../compose-file/interpolate.ts';
import { resourceKinds } from './select.ts';
import { dictOf, listOf, mapValues } from './shapes.ts';

/* Writes out what a merged model leaves implicit: names, the default network, dependencies and absolute paths. */

interface Surroundings {
  readonly project: string;
  readonly lookup: Lookup;
  /** Makes a path of the host absolute. */
  readonly resolve: (path: string) => string;
}

function completeBuild(build: Dict, { lookup, resolve }: Surroundings): Dict {
  const context = textOf(build['context'] ?? '.');
  const args = Object.entries(dictOf(build['args'])).map(([name, value]) => [name, value ?? lookup(name)] as const);
  return {
    ...(build['dockerfile_inline'] ? {} : { dockerfile: 'Dockerfile' }),
    ...build,
    context: /^(\w+:\/\/|git@|github\.com\/)/.test(context) ? context : resolve(context),
    args: Object.fromEntries(args.filter(([, value]) => value !== undefined)) as Dict,
  };
}

function completeMount(mount: Dict, { resolve }: Surroundings): Dict {
  const { type, source = '', target = '' } = mount;
  return {
    ...mount,
    source: type === 'bind' ? resolve(textOf(source)) : source,
    target: textOf(target).replace(/(.)\/+$/, '$1'),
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

function completeService(service: Dict, around: Surroundings): Dict {
  const each = (key: string, complete: (entry: Dict) => Value): Value[] =>
    listOf(service[key]).map(dictOf).map(complete);
  const isAttached = service['network_mode'] !== undefined || Object.keys(dictOf(service['networks'])).length > 0;
  return {
    ...service,
    ...(service['build'] ? { build: completeBuild(dictOf(service['build']), around) } : {}),
    ...(isAttached ? {} : { networks: { default: null } }),
    depends_on: { ...impliedDependencies(service), ...dictOf(service['depends_on']) },
    environment: mapValues(dictOf(service['environment']), (value, name) => value ?? around.lookup(name) ?? null),
    secrets: each('secrets', (secret) => ({ target: `/run/secrets/${textOf(secret['source'] ?? '')}`, ...secret })),
    volumes: each('volumes', (mount) => completeMount(mount, around)),
  };
}

const completeResource = (resource: Dict, key: string, { project, resolve }: Surroundings): Dict => ({
  name: resource['external'] ? key : `${project}_${key}`,
  ...resource,
  ...(resource['file'] ? { file: resolve(textOf(resource['file'])) } : {}),
});

export function withDefaults(model: Dict, around: Surroundings): Dict {
  const declared: Dict = { ...model, networks: { default: null, ...dictOf(model['networks']) } };
  const sections = resourceKinds.map(
    (kind) =>
      [kind, mapValues(dictOf(declared[kind]), (each, key) => completeResource(dictOf(each), key, around))] as const,
  );
  return {
    ...model,
    name: around.project,
    services: mapValues(dictOf(model['services']), (service) => completeService(dictOf(service), around)),
    ...Object.fromEntries(sections),
  };
}
