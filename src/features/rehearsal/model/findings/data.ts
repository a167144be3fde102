import { say, type Text } from '../../../../lessons/model/text.ts';
import type { ServiceState } from '../observations.ts';
import { localVolumes, type ServiceContent } from '../stack-content.ts';
import { adding, at, contentFor, hasChanged, isRestarted, joined, servicesIn } from './context.ts';
import { setting, shellWord, type Context, type Draft, type Rule } from './context.ts';
import { addsDatabase } from './databases.ts';
import { stoppingFirst } from './failures.ts';
import { guessAboutNodes } from './guesses.ts';
import { constraintsOf, dataMounts, hasHostPort, isCache, isPerTask, isSingle } from './services.ts';
import { isStartFirst, oneTaskPerNode, seemsDatabase, storesData, volumeName } from './services.ts';

/* Findings about data that gets lost, damaged or split up. */

const hostsOf = (state: ServiceState | undefined): string[] => state?.containers.map(({ host }) => host) ?? [];

/** A service before and after the release that was rehearsed, which is the next one if nothing ran before. */
function releaseOf({ observed: { before, deployed, next } }: Context, service: string) {
  const [from, to] = next ? [deployed, next.state] : [before, deployed];
  return { from: from.get(service), to: to.get(service) };
}

/**
 * Advice that keeps services on the node that has their data. Only in the user's own swarm can it name that node.
 */
export function pinning(
  context: Context,
  services: readonly string[],
  node: string,
): Pick<Draft, 'suggestion' | 'proposal'> {
  const [label = ''] = services;
  const orders = services.map((service) => oneTaskPerNode(contentFor(context, service)));
  if (orders.includes(undefined)) return {};
  const part = (constraint: string): object => ({
    services: Object.fromEntries(
      services.map((service, i) => [service, { deploy: { ...orders[i], placement: { constraints: [constraint] } } }]),
    ),
  });
  const values = { S: services.join(', '), node, label };
  if (context.swarm === 'imported')
    return adding(
      part(`node.hostname == ${node}`),
      say(
        { ko: '{S|을/를} 데이터가 있는 {node} 노드에 고정해요.', en: 'Pin {S} to {node}, which has the data.' },
        values,
      ),
    );
  const summary = {
    ko: '{S|을/를} 노드 라벨로 고정해요. 배포하기 전에 데이터가 있는 노드에 {label}=true 라벨을 붙이세요.',
    en: 'Pin {S} with a node label. Before you deploy, add the label {label}=true to the node that has the data.',
  };
  const { suggestion, proposal } = adding(part(`node.labels.${label} == true`), say(summary, values));
  return {
    suggestion: { ...suggestion, commands: [`docker node update --label-add ${shellWord(`${label}=true`)} NODE`] },
    proposal,
  };
}

const causes = {
  port: {
    ko: '기존 태스크가 host 모드 포트를 쥐고 있어서 새 태스크는 다른 노드에 배치되거든요.',
    en: 'The new task goes to another node because the old one still holds the host-mode port.',
  },
  order: {
    ko: 'start-first에서는 스웜이 기존 태스크가 없는 노드를 먼저 고르거든요.',
    en: "With start-first, Swarm prefers a node that doesn't run the old task.",
  },
  placement: { ko: '새 배치 조건 때문에 노드가 바뀌거든요.', en: 'Its new placement settings move it.' },
  load: {
    ko: '노드를 고정하는 제약 조건이 없으면 스웜은 태스크가 가장 적은 노드를 골라요.',
    en: 'No constraint pins it, so Swarm picks the node with the fewest tasks.',
  },
} satisfies Record<string, Text>;

/** A release that starts a service's only task on another node, without its local volume. */
export const movedData: Rule = (context) =>
  servicesIn(context).flatMap(([service, content]): Draft[] => {
    const { from, to } = releaseOf(context, service);
    const [[old, ...others], [host]] = [hostsOf(from), hostsOf(to)];
    if (!old || !host || others.length > 0 || hostsOf(to).includes(old) || !isSingle(content)) return [];
    const local = localVolumes(context.content, content);
    const had = from?.containers[0]?.mounts.map(({ Name }) => Name) ?? [];
    const mount = dataMounts(content).find(
      ({ source }) => local.includes(source) && had.includes(volumeName(context, source)),
    );
    if (!mount) return [];
    const isMoved = hasChanged(context, service, ['deploy.placement.constraints']);
    const cause = hasHostPort(content) ? 'port' : isStartFirst(content) ? 'order' : isMoved ? 'placement' : 'load';
    const { load, next } = context.observed;
    // Between nodes with equally many tasks, the real scheduler may choose differently.
    const isChance =
      cause === 'load' && (context.swarm !== 'imported' || (load.get(host) ?? 0) >= (load.get(old) ?? 0) - 1);
    if (isChance && next) return [];
    const what = {
      ko: '업데이트하면 {S|이/가} 다른 노드에서 빈 {volume} 볼륨으로 시작하고, 데이터는 이전 노드에 남아요.',
      en: 'An update starts {S} on another node with an empty {volume} volume, and leaves the data behind.',
    };
    // An external volume may be prepared on every node, or use a driver that the file doesn't name.
    const isDoubtful = isChance || isCache(content) || context.content.volumes?.[mount.source]?.external;
    return [
      {
        kind: 'update-leaves-data',
        severity: isDoubtful ? 'warning' : 'error',
        guess: guessAboutNodes(context, service, true),
        weight: 'serious',
        ...at(context, service, ['volumes', `${mount.source}:`], 'volumes'),
        what: joined(say(what, { S: service, volume: mount.source }), causes[cause]),
        ...(cause === 'placement' ? {} : pinning(context, [service], old)),
        lesson: 'volumes#pin',
        moment: { trial: 'release', at: next?.at ?? context.facts.deployedAt },
      },
    ];
  });

/** With start-first, the new task opens the data while the old one still has it open. */
export const twoWriters: Rule = (context) =>
  servicesIn(context).flatMap(([service, content]): Draft[] => {
    const [mount] = dataMounts(content);
    const isDatabase = storesData(context, service);
    // Replicas of other programs share their data all the time, so they are presumably made for it.
    if (!mount || !isStartFirst(content) || !(isDatabase || isSingle(content))) return [];
    if (content.deploy?.mode?.endsWith('job') || /\.Task\.(ID|Name)/.test(volumeName(context, mount.source))) return [];
    // Then the new task never runs on the old one's node, and has a finding of its own.
    const isKeptApart = hasHostPort(content) || content.deploy?.placement?.max_replicas_per_node === 1;
    if (isKeptApart && localVolumes(context.content, content).includes(mount.source)) return [];
    const values = { S: service, path: mount.target };
    return [
      {
        kind: 'two-writers',
        ...(isRestarted(context, service) ? { severity: isDatabase ? 'error' : 'warning' } : {}),
        ...(addsDatabase(context, service) ? { severity: 'error' } : {}),
        weight: isDatabase ? 'serious' : 'note',
        ...at(context, service, 'deploy.update_config.order'),
        what: say(
          isDatabase
            ? {
                ko: 'start-first에서는 업데이트 중에 {S}의 기존 태스크와 새 태스크가 {path}에 동시에 써요. 데이터베이스가 손상될 수 있어요.',
                en: 'With start-first, the old and the new task of {S} both write to {path} during an update, which can corrupt a database.',
              }
            : {
                ko: 'start-first에서는 업데이트 중에 {S}의 기존 태스크와 새 태스크가 {path}에 동시에 쓸 수 있어요. 프로그램이 동시 쓰기를 견디는지 확인하세요.',
                en: 'With start-first, the old and the new task of {S} can both write to {path} during an update. Make sure that the program can handle that.',
              },
          values,
        ),
        ...stoppingFirst(context, service),
        lesson: 'rolling-updates#no-gap',
      },
    ];
  });

/** Replicas of a database that write to the same volume or folder when they run on the same node. */
export const sharedFolders: Rule = (context) =>
  servicesIn(context).flatMap(([service, content]): Draft[] => {
    const { mode = 'replicated', replicas = 1, placement } = content.deploy ?? {};
    if (mode !== 'replicated' || replicas < 2 || placement?.max_replicas_per_node === 1) return [];
    const mount = dataMounts(content).find((each) => !isPerTask(context, each));
    if (!mount || !seemsDatabase(context, service) || hasHostPort(content)) return [];
    const sharesNode = (state?: ServiceState): boolean => new Set(hostsOf(state)).size < hostsOf(state).length;
    const { before, deployed } = context.observed;
    const isNow = sharesNode(deployed.get(service)) && !sharesNode(before.get(service)) && storesData(context, service);
    const values = { S: service, path: mount.source.replace(/^\/root\/stack/, '.') };
    return [
      {
        kind: 'shared-folder',
        ...(isNow ? { severity: 'error', guess: guessAboutNodes(context, service) } : {}),
        weight: 'serious',
        ...at(context, service, 'volumes'),
        what: say(
          {
            ko: '{S}의 태스크가 한 노드에 여러 개 뜨면 모두 {path}에 써요. 데이터베이스가 손상될 수 있어요.',
            en: 'Tasks of {S} that run on the same node all write to {path}, which can corrupt a database.',
          },
          values,
        ),
        ...setting(
          service,
          { deploy: { placement: { max_replicas_per_node: 1 } } },
          say({ ko: '{S}의 태스크를 노드마다 하나로 제한해요.', en: 'Limit {S} to one task per node.' }, values),
        ),
        lesson: 'placement#max',
      },
    ];
  });

const writableVolumes = ({ content: stack }: Context, content: ServiceContent) => {
  const local = localVolumes(stack, content);
  return (content.volumes ?? []).filter(
    ({ source = '', read_only: isReadOnly }) => local.includes(source) && !isReadOnly,
  );
};

/** Replicas with a local volume: each node has its own. */
export const dividedData: Rule = (context) =>
  servicesIn(context).flatMap(([service, content]): Draft[] => {
    const mount = writableVolumes(context, content).find((each) => !isPerTask(context, each));
    const { mode = 'replicated', replicas = 1, placement } = content.deploy ?? {};
    if (!mount || mode !== 'replicated' || replicas < 2) return [];
    if (new Set(hostsOf(context.observed.deployed.get(service))).size === 1) return [];
    // Members of a cluster such as etcd are meant to have one volume each.
    const isIntended = placement?.max_replicas_per_node === 1;
    return [
      {
        kind: 'divided-data',
        ...(isIntended ? { severity: 'risk' } : {}),
        weight: isIntended ? 'note' : 'serious',
        ...at(context, service, 'deploy.replicas', 'volumes'),
        what: say(
          {
            ko: '{volume} 볼륨은 노드마다 따로 있어서, {S|이/가} 직접 복제하지 않으면 태스크마다 데이터가 달라져요.',
            en: 'Each node has its own {volume} volume, so the tasks of {S} see different data unless they replicate it themselves.',
          },
          { S: service, volume: mount.source ?? '' },
        ),
        lesson: 'volumes#moved',
      },
    ];
  });

/** Services that exchange files through a local volume, although nothing keeps them on one node. */
export const sharedVolumes: Rule = (context) => {
  const users = new Map<string, string[]>();
  for (const [service, content] of servicesIn(context))
    for (const volume of new Set(localVolumes(context.content, content)))
      // A global service is on every node, so it sees each of them.
      if (content.deploy?.mode !== 'global') users.set(volume, [...(users.get(volume) ?? []), service]);
  const reported = new Set<string>();
  return [...users].flatMap(([volume, services]): Draft[] => {
    const constraints = services.map((service) =>
      constraintsOf(contentFor(context, service)).map((each) => each.replace(/\s/g, '')),
    );
    const isTogether = constraints[0]?.some(
      (each) => /^node\.(hostname|id|labels\..*)==/i.test(each) && constraints.every((other) => other.includes(each)),
    );
    const [first = '', second] = services;
    const names = services.join(', ');
    if (second === undefined || isTogether || reported.has(names) || volumeName(context, volume).includes('{{'))
      return [];
    if (context.observed.load.size === 1) return [];
    reported.add(names);
    const service =
      services.find((each) => !context.observed.before.has(each) || hasChanged(context, each, ['volumes'])) ?? first;
    const writer = services.find((each) => writableVolumes(context, contentFor(context, each)).length > 0) ?? first;
    const [node = ''] = hostsOf(context.observed.before.get(writer) ?? context.observed.deployed.get(writer));
    return [
      {
        kind: 'shared-volume',
        weight: 'serious',
        ...at(context, service, ['volumes', `${volume}:`], 'volumes'),
        what: say(
          {
            ko: '{names} 서비스가 {volume} 볼륨을 함께 쓰는데, 볼륨은 노드마다 따로 있어요. 서로 다른 노드에 배치되면 상대가 쓴 파일이 보이지 않아요.',
            en: "The services {names} share the volume {volume}, but each node has its own copy. On different nodes, they don't see each other's files.",
          },
          { names, volume },
        ),
        ...pinning(context, services, node),
        lesson: 'volumes#pin',
      },
    ];
  });
};

/** The services that share local volumes with a service, directly or through others, in the order of the file. */
export function volumeGroup(context: Context, service: string): string[] {
  const volumesOf = (name: string): string[] => localVolumes(context.content, contentFor(context, name));
  const candidates = servicesIn(context).flatMap(([name, { deploy }]) => (deploy?.mode === 'global' ? [] : name));
  const group = new Set([service]);
  // The loop also visits the services that it adds.
  for (const member of group) {
    const own = volumesOf(member);
    for (const other of candidates) if (volumesOf(other).some((volume) => own.includes(volume))) group.add(other);
  }
  return servicesIn(context).flatMap(([name]) => (group.has(name) ? name : []));
}
