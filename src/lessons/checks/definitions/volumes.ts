import { text } from '../../../i18n/text.ts';
import type { ContainerView, View } from '../../../lab/index.ts';
import { defineCheck } from '../define.ts';
import { met, satisfies, sentence, unmet } from '../predicate.ts';
import { runningContainers, tagged, volumeFiles } from '../shared/lookup.ts';
import { countGoal, wantedCount } from '../shared/sentences.ts';

/* Checks on the volumes and bind mounts of hosts. */

export const volumeHosts = defineCheck('volume.hosts', {
  description: 'How many hosts have a volume of this name.',
  value: (is) => is.count,
  goals: {
    volumeOnOneNode: text('{volume} 볼륨이 있음', 'The volume {volume} exists'),
    volumeOnNodes: text('호스트 {n}대 이상에 {volume} 볼륨이 있음', 'The volume {volume} exists on at least {n} hosts'),
    volumeCount: text(
      '{volume} 볼륨이 있는 노드 수: {bound}',
      'The number of nodes with the volume {volume} is {bound}',
    ),
  },
  messages: {
    volumes: text(
      '{volume} 볼륨이 있는 호스트가 {have}대예요. {want|이어야/여야} 해요.',
      'The {volume} volume is on {have} {have|host|hosts}, but it should be on {want}.',
    ),
    noVolume: text('{volume} 볼륨이 있는 호스트가 아직 없어요.', 'No host has a volume named {volume} yet.'),
  },
  create: ({ goals, messages }, volume, wanted) => ({
    goal: countGoal(
      wanted,
      { '>=': wanted[1] === 1 ? goals.volumeOnOneNode : goals.volumeOnNodes, other: goals.volumeCount },
      { volume },
    ),
    judge: (now) => {
      const have = Object.values(now.hosts).filter(({ volumes }) => volumes.includes(volume)).length;
      if (satisfies(have, wanted)) return met;
      return unmet(have === 0 ? messages.noVolume : messages.volumes, {
        volume,
        have,
        want: wantedCount(wanted, '대'),
      });
    },
  }),
});

export const volumeAlone = defineCheck('volume', {
  description: 'Some host has it.',
  create: (_, volume) => volumeHosts(volume, ['>=', 1]),
});

export const volumeHost = defineCheck('volume.host', {
  description: 'This host has the volume.',
  value: (is) => is.host,
  goals: { volumeExists: text('{host}에 {volume} 볼륨이 있음', '{host} has the volume {volume}') },
  messages: { absent: text('{host}에 {volume} 볼륨이 없어요.', '{host} has no volume named {volume}.') },
  create: ({ goals, messages }, volume, host) => ({
    goal: sentence(goals.volumeExists, { host, volume }),
    judge: (now) => (now.hosts[host]?.volumes.includes(volume) ? met : unmet(messages.absent, { host, volume })),
  }),
});

/** What the running containers of a host have mounted. */
const mountsOn = (now: View, host: string): ContainerView['mounts'] =>
  runningContainers(now).flatMap((each) => (each.host === host ? each.mounts : []));

export const volumeInUseOn = defineCheck('volume.in-use-on', {
  description: 'A running container on this host mounts the volume.',
  value: (is) => is.host,
  goals: {
    volumeInUse: text('{host}의 컨테이너가 {volume} 볼륨을 사용함', 'A container on {host} uses the volume {volume}'),
  },
  messages: {
    unusedVolume: text(
      '{host}에 {volume} 볼륨을 쓰는 컨테이너가 없어요.',
      'No container on {host} uses the {volume} volume.',
    ),
  },
  create: ({ goals, messages }, volume, host) => ({
    goal: sentence(goals.volumeInUse, { host, volume }),
    judge: (now) =>
      mountsOn(now, host).some(({ Type, Name }) => Type === 'volume' && Name === volume)
        ? met
        : unmet(messages.unusedVolume, { host, volume }),
  }),
});

export const hostBind = defineCheck('host.bind', {
  description: 'A running container mounts this path of the host.',
  value: (is) => is.path,
  options: (is) => ({ target: is.required(is.path, 'Where the mount appears in the container.') }),
  goals: {
    bindMounted: text(
      '{host}의 컨테이너가 {source|을/를} {target}에 마운트함',
      'A container on {host} mounts {source} at {target}',
    ),
  },
  messages: {
    bound: text(
      '{host}에 {source|을/를} {target}에 마운트한 컨테이너가 없어요.',
      'No container on {host} mounts {source} at {target}.',
    ),
  },
  create: ({ goals, messages }, host, source, { target }) => ({
    goal: sentence(goals.bindMounted, { host, source, target }),
    judge: (now) =>
      mountsOn(now, host).some(
        ({ Type, Source, Destination }) => Type === 'bind' && Source === source && Destination === target,
      )
        ? met
        : unmet(messages.bound, { host, source, target }),
  }),
});

export const imagePushed = defineCheck('volume.pushed', {
  description:
    "This image was pushed to a registry that keeps the repository's `_manifests/tags` directory in the volume.",
  value: (is) => is.image,
  goals: { pushed: text('레지스트리에 {image} 이미지가 있음', 'The registry has {image}') },
  messages: { notPushed: text('레지스트리에 아직 {image} 이미지가 없어요.', "The registry doesn't have {image} yet.") },
  create: ({ goals, messages }, volume, image) => ({
    goal: sentence(goals.pushed, { image }),
    judge: (now) => {
      const links = volumeFiles(now, volume, `/${tagged(image).split(':').at(-1)}/current/link`);
      return links.some((link) => link.includes('sha256')) ? met : unmet(messages.notPushed, { image });
    },
  }),
});
