import type { HostConfig } from '../../api/index.ts';
import { omitEmpty } from '../format/omit.ts';
import type { Service } from './model/types.ts';
import type { Project } from './project.ts';

/* What a container shares with that of another service: a namespace, volumes, or a name for it. */

/** The containers that a project already has. */
export type Existing = readonly { readonly Id: string; readonly Names: readonly string[] }[];

export const containerName = ({ name, compose }: Project, service: string, number = 1): string =>
  compose.services[service]?.container_name ?? `${name}-${service}-${number}`;

/** The ID of a service's first container. It changes when that is recreated, and so recreates those that use it. */
function idOf(project: Project, service: string, containers: Existing): string {
  const name = containerName(project, service);
  return containers.find(({ Names }) => Names[0] === `/${name}`)?.Id ?? name;
}

/** Turns `service:NAME` into `container:ID`, and leaves any other mode. */
export const sharedMode = (project: Project, mode: string, containers: Existing): string =>
  mode.replace(/^service:(.*)/, (_, service: string) => `container:${idOf(project, service, containers)}`);

/** On its own networks a service's name resolves anyway. Without a network of its own, a container has no links. */
function linksOf(project: Project, { links = [], network_mode: mode }: Service, containers: Existing): string[] {
  if (mode !== undefined && mode !== 'bridge') return [];
  return links.flatMap((link) => {
    const [service = '', alias = service] = link.split(':');
    const name = containerName(project, service);
    const exists = containers.some(({ Names }) => Names[0] === `/${name}`);
    return exists && (alias !== service || mode === 'bridge') ? [`${name}:${alias}`] : [];
  });
}

export const sharedWith = (project: Project, spec: Service, containers: Existing): HostConfig =>
  omitEmpty<HostConfig>({
    Links: linksOf(project, spec, containers),
    VolumesFrom: (spec.volumes_from ?? []).map((from) =>
      from.startsWith('container:')
        ? from.slice('container:'.length)
        : from.replace(/^[^:]*/, (service) => idOf(project, service, containers)),
    ),
  });
