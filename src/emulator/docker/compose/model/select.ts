import { Failure } from '../../failure.ts';
import type { ComposeProject, Service } from './types.ts';

/* Which services of a project are used, and which resources they refer to. */

export const resourceKinds = ['networks', 'volumes', 'secrets', 'configs', 'models'] as const;

export type Services = ReadonlyMap<string, Service>;

/** The keys of the resources of one kind that a service uses. */
export function referencesOf(service: Service, kind: (typeof resourceKinds)[number]): string[] {
  if (kind === 'networks' || kind === 'models') return Object.keys(service[kind] ?? {});
  if (kind === 'volumes')
    return (service.volumes ?? []).flatMap(({ type, source }) => (type === 'volume' && source ? [source] : []));
  const ofBuild = kind === 'secrets' ? (service.build?.secrets ?? []) : [];
  return [...(service[kind] ?? []), ...ofBuild].flatMap(({ source }) => (source ? [source] : []));
}

/** The services without a profile or with an active one. Naming a service activates its profiles. */
export function enabledServices(all: Services, profiles: readonly string[], names: readonly string[]): Services {
  const active = [...profiles, ...names.flatMap((name) => all.get(name)?.profiles ?? [])];
  const isEnabled = (own: readonly string[] = []): boolean =>
    own.length === 0 || active.includes('*') || own.some((profile) => active.includes(profile));
  return new Map([...all].filter(([, service]) => isEnabled(service.profiles)));
}

/** The named services, or all, each after those that it depends on. Throws Failure. */
export function withDependencies(services: Services, names: readonly string[]): Services {
  const found = new Map<string, Service>();
  const visit = (name: string, path: readonly string[]): void => {
    const service = services.get(name);
    if (!service) throw new Failure(`no such service: ${name}`);
    if (found.has(name)) return;
    if (path.includes(name)) throw new Failure(`dependency cycle detected: ${[...path, name].join(' -> ')}`);
    for (const other of Object.keys(service.depends_on ?? {}).sort())
      if (services.has(other)) visit(other, [...path, name]);
    found.set(name, service);
  };
  for (const name of names.length > 0 ? names : [...services.keys()].sort()) visit(name, []);
  return found;
}

/** A project without the resources that none of its services uses. */
export function withoutUnused(project: ComposeProject): ComposeProject {
  const sections = resourceKinds.map((kind) => {
    const used = Object.values(project.services).flatMap((service) => referencesOf(service, kind));
    return [kind, Object.fromEntries(Object.entries(project[kind]).filter(([key]) => used.includes(key)))] as const;
  });
  return { ...project, ...Object.fromEntries(sections) };
}
