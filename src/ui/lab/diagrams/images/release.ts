import type { Build, ImagesDetails, StoredBuild } from '../../../../lab/details/images.ts';
import type { ServiceView } from '../../../../lab/index.ts';
import { namesRegistry } from '../../../../lab/rules/workloads.ts';
import type { imagesDiagramWords } from '../../../words/sections/images-diagram.ts';
import type { Scene } from '../diagram.ts';
import { eligibleServices } from '../focus.ts';

/** The build that the picture is about, and how far it has got. */
export interface Release {
  /** Its repository and tag. Undefined if there is none. */
  readonly name: string | undefined;
  readonly digest: string | undefined;
  /** The service that asks for this name. */
  readonly service: ServiceView | undefined;
  /** What the name points to in a registry. */
  readonly pushed: Build | undefined;
  /** The hosts that have this build. */
  readonly holders: readonly (StoredBuild & { readonly host: string })[];
  /** The hosts that lack it, and have rejected the service's tasks. */
  readonly refused: readonly string[];
  readonly details: ImagesDetails;
  readonly w: (typeof imagesDiagramWords)['en'];
}

/** An image's repository and tag, without its registry and digest. */
export const shortName = (image: string): string =>
  image.slice(namesRegistry(image) ? image.indexOf('/') + 1 : 0).replace(/@.*/, '');

export const imageOf = ({ spec }: ServiceView): string => spec.TaskTemplate.ContainerSpec?.Image ?? '';

/** The newest build, unless a service has been created or updated since that asks for another. */
export function releaseOf(scene: Scene, details: ImagesDetails, w: Release['w']): Release {
  const { hosts, subject } = scene;
  const stored = Object.entries(details.builds).flatMap(([host, builds]) => builds.map((each) => ({ ...each, host })));
  const tags = details.registries.flatMap(({ builds }) => builds);
  const names = new Set([...stored, ...tags].map(({ name }) => shortName(name)));
  const changedAt = ({ update, createdAt }: ServiceView): number => update?.startedAt ?? createdAt;
  const services = eligibleServices(scene)
    .filter((each) => names.has(shortName(imageOf(each))))
    .sort((a, b) => changedAt(b) - changedAt(a));
  const [built] = stored.filter(({ isOriginal }) => isOriginal).sort((a, b) => b.at - a.at);
  // A service is the subject if it changed after the latest build, or runs it. After a rollback, the build stays the subject.
  const isCurrent = (each: ServiceView): boolean =>
    !built ||
    (changedAt(each) > built.at && !(each.update?.state.startsWith('rollback') && built.at >= (scene.since ?? 0))) ||
    shortName(imageOf(each)) === shortName(built.name);
  const service = services.find(({ name }) => name === subject) ?? services.find(isCurrent);

  const image = service ? imageOf(service) : built?.name;
  const name = image && shortName(image);
  const pushed = tags.find((each) => each.name === name);
  const digest = service ? (image!.split('@')[1] ?? pushed?.digest ?? built?.digest) : built?.digest;
  const holders = stored.filter((each) => each.digest === digest);
  const refused = hosts.filter(
    ({ name: host, tasks }) =>
      !holders.some((each) => each.host === host) &&
      tasks.some(({ serviceId, task }) => serviceId === service?.id && task!.upToDate && task!.state === 'rejected'),
  );
  return { name, digest, service, pushed, holders, refused: refused.map((row) => row.name), details, w };
}
