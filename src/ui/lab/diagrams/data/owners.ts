import { isPasswordName } from '../../../../sharing/private/harmless.ts';
import type { DataDetails, DeliveredFile } from '../../../../lab/details/data.ts';
import type { ContainerView, ServiceView } from '../../../../lab/index.ts';
import type { dataDiagramWords } from '../../../words/sections/data-diagram.ts';
import type { Scene } from '../diagram.ts';
import { isFocused, isInFocus } from '../focus.ts';

export type Words = (typeof dataDiagramWords)['en'];

/** A scene whose details are there. */
export type DataScene = Scene & { readonly details: DataDetails };

export type Reference = Pick<DeliveredFile, 'kind' | 'name'>;

/** Whose data is shown: a service, or the standalone containers. */
export interface Owner {
  readonly subject: string;
  readonly service: ServiceView | undefined;
  /** Those that have ended too, because they show which volumes it has used. */
  readonly containers: readonly ContainerView[];
  readonly references: readonly Reference[];
}

/** No service's name has a space. */
const standalone = 'standalone containers';

export function referencesOf(spec: ServiceView['previousSpec']): Reference[] {
  const { Secrets = [], Configs = [] } = spec?.TaskTemplate.ContainerSpec ?? {};
  const named = (kind: Reference['kind'], names: readonly string[]): Reference[] =>
    [...new Set(names)].map((name) => ({ kind, name }));
  return [
    ...named(
      'secret',
      Secrets.map(({ SecretName }) => SecretName),
    ),
    ...named(
      'config',
      Configs.map(({ ConfigName }) => ConfigName),
    ),
  ];
}

export const isSame = (a: Reference, b: Reference): boolean => a.kind === b.kind && a.name === b.name;

export const mountsOf = (service: ServiceView | undefined) => service?.spec.TaskTemplate.ContainerSpec?.Mounts ?? [];

/** All that have any data, and the service that was asked for. */
export function ownersOf({ view, hosts, subject, focus }: Scene): Owner[] {
  const services = Object.values(view.swarm?.services ?? {}).map((service): Owner => ({
    subject: service.name,
    service,
    containers: Object.values(view.containers).filter(
      ({ taskId = '' }) => view.swarm!.tasks[taskId]?.serviceId === service.id,
    ),
    references: referencesOf(service.spec),
  }));
  const containers = hosts.flatMap((row) => row.containers).filter(({ mounts }) => mounts.length > 0);
  return [{ subject: standalone, service: undefined, containers, references: [] }, ...services].filter(
    (owner) =>
      (owner.service && [subject, ...focus].includes(owner.subject)) ||
      isDeclared(owner) ||
      owner.containers.some(({ mounts }) => mounts.length > 0),
  );
}

/** Otherwise it only has the unnamed volumes that its image asks for. */
const isDeclared = ({ service, references }: Owner): boolean => references.length + mountsOf(service).length > 0;

/** The oldest service that writes to a mount, which is a site's database rather than its backup. */
const keeperOf = (owners: readonly Owner[]): Owner | undefined =>
  owners
    .filter(({ service }) => mountsOf(service).some(({ ReadOnly }) => !ReadOnly))
    .toSorted((a, b) => a.service!.createdAt - b.service!.createdAt)[0];

/** Those that the author's focus names, or whose data it names. */
export const focusedOf = (owners: readonly Owner[], scene: Scene): Owner[] =>
  owners.filter(({ service, containers }) =>
    service
      ? isInFocus(service, scene)
      : containers.some(({ name, mounts }) =>
          [name, ...mounts.flatMap(({ Name }) => Name ?? [])].some((each) => scene.focus.includes(each)),
        ),
  );

/**
 * The one that was asked for. Otherwise it's the one that keeps the orders during a drill, or else the one with the newest
 * task. Data that only an image asks for comes last.
 */
export function chosenOf(all: readonly Owner[], scene: Scene): Owner | undefined {
  const { view, subject } = scene;
  const owners = isFocused(scene) ? focusedOf(all, scene) : all;
  const tasks = Object.values(view.swarm?.tasks ?? {});
  // Restarts don't count, or a failing service would keep taking the picture over.
  const timeOf = ({ service }: Owner): number => {
    const current = tasks.filter(
      ({ serviceId, specVersion }) => serviceId === service?.id && specVersion === service.specVersion,
    );
    return current.length > 0 ? Math.min(...current.map(({ createdAt }) => createdAt)) : (service?.createdAt ?? 0);
  };
  const isMeant = (owner: Owner): number =>
    scene.focus.includes(owner.subject) ? 2 : Number(!owner.service || isDeclared(owner));
  const [latest] = owners.toSorted((a, b) => isMeant(b) - isMeant(a) || timeOf(b) - timeOf(a));
  return owners.find((owner) => owner.subject === subject) ?? (view.drill && keeperOf(owners)) ?? latest;
}

/** A service's environment variables, as `NAME=value`. */
export const allVariablesOf = (owner: Owner | undefined): readonly string[] =>
  owner?.service?.spec.TaskTemplate.ContainerSpec?.Env ?? [];

/** Its variables, if those are all that it's given. */
export const onlyVariablesOf = (owner: Owner | undefined): readonly string[] =>
  owner && !isDeclared(owner) ? allVariablesOf(owner) : [];

/** A service that only asks for secrets or configs may still get volumes from its image, but they're beside the point. */
export const isAboutDisks = (owner: Owner | undefined): boolean =>
  !owner?.references.length || mountsOf(owner.service).length > 0;

/** Whether a variable, as `NAME=value`, has a password in plain text. */
export const exposesSecret = (variable: string): boolean => isPasswordName(variable.split('=')[0]!);
