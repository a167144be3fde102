import { textOf, type Dict } from '../../../text/yaml/value.ts';
import { Failure } from '../../failure.ts';
import { dictOf, listOf } from './shapes.ts';

/* Which services of a model are used, and which resources they refer to. */

export const resourceKinds = ['networks', 'volumes', 'secrets', 'configs'] as const;
type Kind = (typeof resourceKinds)[number];

const invalid = (why: string): Failure => new Failure(`${why}: invalid compose project`);

export const profilesOf = (service: Dict): string[] => listOf(service['profiles']).map(textOf);

/** The keys of the resources of one kind that a service uses. */
function referencesOf(service: Dict, kind: Kind): string[] {
  if (kind === 'networks') return Object.keys(dictOf(service[kind]));
  const ofBuild = kind === 'secrets' ? listOf(dictOf(service['build'])[kind]) : [];
  return [...listOf(service[kind]), ...ofBuild]
    .map(dictOf)
    .flatMap(({ type, source }) => (source && (kind !== 'volumes' || type === 'volume') ? [textOf(source)] : []));
}

/** The services without a profile or with an active one. Naming a service activates its profiles. */
export function enabledServices(model: Dict, profiles: readonly string[], names: readonly string[]): Map<string, Dict> {
  const all = new Map(Object.entries(dictOf(model['services'])).map(([name, each]) => [name, dictOf(each)]));
  const active = [...profiles, ...names.flatMap((name) => profilesOf(all.get(name) ?? {}))];
  const isEnabled = (own: readonly string[]): boolean =>
    own.length === 0 || active.includes('*') || own.some((profile) => active.includes(profile));
  return new Map([...all].filter(([, service]) => isEnabled(profilesOf(service))));
}

/** Throws Failure for a service that refers to something that the model lacks. */
export function checkConsistency(model: Dict, services: ReadonlyMap<string, Dict>): void {
  for (const [name, service] of services) {
    if (!service['image'] && !service['build'])
      throw invalid(`service "${name}" has neither an image nor a build context specified`);
    if (service['network_mode'] && service['networks'])
      throw invalid(`service ${name} declares mutually exclusive \`network_mode\` and \`networks\``);
    for (const kind of resourceKinds) {
      const missing = referencesOf(service, kind).find((key) => !Object.hasOwn(dictOf(model[kind]), key));
      if (missing !== undefined) throw invalid(`service "${name}" refers to undefined ${kind.slice(0, -1)} ${missing}`);
    }
    for (const [other, dependency] of Object.entries(dictOf(service['depends_on'])))
      if (!services.has(other) && dictOf(dependency)['required'])
        throw invalid(`service "${name}" depends on undefined service "${other}"`);
  }
}

/** The named services, or all, each after those that it depends on. Throws Failure. */
export function withDependencies(services: ReadonlyMap<string, Dict>, names: readonly string[]): Map<string, Dict> {
  const found = new Map<string, Dict>();
  const visit = (name: string, path: readonly string[]): void => {
    const service = services.get(name);
    if (!service) throw new Failure(`no such service: ${name}`);
    if (found.has(name)) return;
    if (path.includes(name)) throw new Failure(`dependency cycle detected: ${[...path, name].join(' -> ')}`);
    for (const other of Object.keys(dictOf(service['depends_on'])))
      if (services.has(other)) visit(other, [...path, name]);
    found.set(name, service);
  };
  for (const name of names.length > 0 ? names : [...services.keys()].sort()) visit(name, []);
  return found;
}

/** A model with only these services, and without the resources that none of them uses. */
export function reducedTo(model: Dict, services: ReadonlyMap<string, Dict>): Dict {
  const sections = resourceKinds.map((kind) => {
    const used = [...services.values()].flatMap((service) => referencesOf(service, kind));
    return [
      kind,
      Object.fromEntries(Object.entries(dictOf(model[kind])).filter(([key]) => used.includes(key))),
    ] as const;
  });
  return { ...model, services: Object.fromEntries(services), ...Object.fromEntries(sections) };
}
