import { targetOf, type ComposeProject } from '../../../../lab/rules/compose-project.ts';
import type { Declared } from '../../../../sharing/private/harmless.ts';

/** The names under which other containers find a service's, beginning with its own. */
export function namesOf({ name: project, services }: ComposeProject, name: string): string[] {
  const { container_name: container = `${project}-${name}-1`, hostname, networks = {} } = services[name] ?? {};
  const links = Object.values(services).flatMap((other) => other.links ?? []);
  const all = [
    name,
    container,
    hostname ?? name,
    ...Object.values(networks).flatMap((each) => each?.aliases ?? []),
    ...links.flatMap((link) => (link.startsWith(`${name}:`) ? link.slice(name.length + 1) : [])),
  ];
  return [...new Set(all)];
}

/** The hosts, ports and paths that a project's structure shows anyway. */
export function declaredIn(project: ComposeProject): Declared {
  const specs = Object.values(project.services);
  const ports = specs.flatMap(({ ports: published = [], expose = [] }) => [
    ...published.flatMap(({ target, published: outer }) => [String(target), outer ?? '']),
    ...expose.map((each) => each.replace(/\/.*/, '')),
  ]);
  const paths = specs.flatMap((spec) => [
    ...(spec.volumes ?? []).map(({ target = '' }) => target.replace(/(?<=.)\/$/, '')),
    ...(['secrets', 'configs'] as const).flatMap((kind) => (spec[kind] ?? []).map((each) => targetOf(kind, each))),
  ]);
  const hosts = Object.keys(project.services).flatMap((name) => namesOf(project, name));
  return { hosts: new Set(hosts), ports: new Set(ports), paths: new Set(paths) };
}
