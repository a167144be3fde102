import { namesRegistry } from '../../../../lab/rules/workloads.ts';
import type { Build, ImagesDetails } from '../../../../lab/details/images.ts';
import { fill } from '../../../words/index.ts';
import { imagesDiagramWords } from '../../../words/sections/images-diagram.ts';
import { code } from '../../map/model/code.ts';
import type { HostRow } from '../../map/model/hosts.ts';
import type { HostPicture, Link, Shape } from '../../map/model/picture.ts';
import { separateSwarms, workloadsOn } from '../../map/model/plain-picture.ts';
import type { Diagram } from '../diagram.ts';
import { workloadPicture } from '../workload.ts';
import { imageOf, releaseOf, shortName, type Release } from './release.ts';
import { remoteClientOf } from './remote.ts';
import { sentenceOf } from './story.ts';
import { setting } from '../spec.ts';

const mostTags = 4;

/** No host's name has a space. */
const registryAnchor = 'the registry';

/** The way of an image: from the host that built it to a registry, and from there to the nodes that run it. */
export const draw: Diagram<ImagesDetails> = (scene) => {
  const { hosts, details, locale, t } = scene;
  const w = imagesDiagramWords[locale];
  if (!details) return workloadPicture(scene, w.says.neutral);
  const release = releaseOf(scene, details, w);
  const { service } = release;
  const client = service && remoteClientOf(scene);
  const hasCredentials = Boolean(service?.spec.TaskTemplate.ContainerSpec?.PullOptions?.RegistryAuth);
  return {
    above: [
      ...separateSwarms(hosts, t),
      ...details.registries.map((each, i) => registryOf(each, i === 0, release)),
      ...(hasCredentials ? [credentialsOf(w)] : []),
    ],
    hosts: Object.fromEntries(hosts.map((row) => [row.name, hostOf(row, release, client)])),
    links: details.registries.length > 0 ? linksOf(release) : [],
    hasLinksAbove: details.registries.length > 0,
    sentence: sentenceOf(release),
    question: service && { question: { about: 'service', id: service.id }, name: service.name },
  };
};

const credentialsOf = (w: Release['w']): Shape =>
  setting('key', '--with-registry-auth', w.pullWithCredentials, 'accent');

const shortDigest = (digest: string): string => digest.replace('sha256:', '').slice(0, 6);

function tagOf({ name, digest }: Build, release: Release): Shape {
  const isSubject = isSubjectOf({ name, digest }, release);
  return {
    is: 'tag',
    icon: 'layers',
    text: code(shortName(name)),
    note: `@${shortDigest(digest)}`,
    label: fill(release.w.digest, { digest: shortDigest(digest) }),
    tone: !isSubject ? undefined : digest === release.digest ? 'accent' : 'warn',
    isDimmed: !isSubject,
    isOptional: !isSubject,
  };
}

/** The build that the picture is about, and the one that has taken its tag. */
const isSubjectOf = ({ digest }: Build, release: Release): boolean =>
  digest === release.digest || digest === release.pushed?.digest;

function registryOf({ host, builds }: ImagesDetails['registries'][number], isFirst: boolean, release: Release): Shape {
  const { w } = release;
  return {
    is: 'row',
    id: isFirst ? registryAnchor : undefined,
    tone: 'quiet',
    shapes: [
      { is: 'text', text: fill(w.registry, { host: code(host) }), icon: 'volume' },
      ...builds
        .filter((each, i) => i >= builds.length - mostTags || isSubjectOf(each, release))
        .map((each) => tagOf(each, release)),
      ...(builds.length === 0 ? [{ is: 'text', text: w.empty, tone: 'quiet' } as const] : []),
    ],
  };
}

function hostOf(row: HostRow, release: Release, client: string | undefined): HostPicture {
  const { details, service, w } = release;
  const workloads = workloadsOn(row, ({ row: task, container }) => {
    const isSubject = service !== undefined && task?.serviceId === service.id;
    const digest = details.digests[container?.id ?? ''];
    return { isDimmed: !isSubject, note: isSubject && digest ? `@${shortDigest(digest)}` : undefined };
  });
  const builds = (details.builds[row.name] ?? [])
    .filter((each) => isSubjectOf(each, release))
    .map((each) => tagOf(each, release));
  const sent: Shape[] =
    row.name === client
      ? [{ is: 'tag', icon: 'terminal', tone: 'accent', text: code('docker'), label: w.sentSpec }]
      : [];
  return { tiers: [[workloads]], shelf: [...builds, ...sent] };
}

function linksOf({ holders, refused, pushed, service, w }: Release): Link[] {
  // Otherwise the nodes have asked Docker Hub.
  const asked = service && namesRegistry(imageOf(service)) ? refused : [];
  // The pulls run together, so one label serves them all.
  const first = holders.find(({ isOriginal }) => !isOriginal)?.host;
  const pull = (to: string): Link => ({ from: registryAnchor, to, label: to === first ? w.pull : undefined });
  return [
    ...holders.flatMap(({ host, hasRegistry, isOriginal }): Link[] => {
      if (!hasRegistry) return [];
      if (!isOriginal) return [{ ...pull(host), tone: 'accent', isArrow: true }];
      return pushed ? [{ from: host, to: registryAnchor, label: w.push, tone: 'accent', isArrow: true }] : [];
    }),
    ...asked.map((host): Link => ({ from: registryAnchor, to: host, tone: 'bad', isDashed: true, stops: 'midway' })),
  ];
}
