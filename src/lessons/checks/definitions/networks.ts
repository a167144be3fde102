import { text } from '../../../i18n/text.ts';
import type { ServiceView, SwarmNetworkView, TaskView, View } from '../../../lab/index.ts';
import { defineCheck } from '../define.ts';
import { met, sentence, unmet, type Judgement } from '../predicate.ts';
import { runningContainers, runningTasks, servicesOf, sharedNetwork, tasksOf } from '../shared/lookup.ts';
import { sharedMessages, withService } from '../shared/sentences.ts';

/* Checks on networks, on what is attached to them, and on the names that resolve there. */

const networksOf = (now: View): SwarmNetworkView[] => Object.values(now.swarm?.networks ?? {});
const networkNamed = (now: View, name: string) => networksOf(now).find((each) => each.name === name);
const localNetwork = (now: View, name: string) =>
  Object.values(now.hosts)
    .flatMap(({ networks }) => networks)
    .find((each) => each.name === name);

const networkMessages = {
  noNetwork: text('{network} 네트워크가 없어요.', "There's no network named {network}."),
  network: text(
    '{network} 네트워크의 {what|이/가} {have|이에요/예요}. {want|이어야/여야} 해요.',
    "The {network} network's {what} is {have}, but it should be {want}.",
  ),
  local: text(
    '{network|은/는} 한 호스트에만 있는 {have} 네트워크라서 서비스가 함께 쓸 수 없어요. 지우고 `-d overlay`로 다시 만드세요.',
    '{network} is a {have} network, which exists on one host only. Remove it, and create it again with `-d overlay`.',
  ),
  noSubnet: text('{network} 네트워크에 아직 서브넷이 없어요.', 'The {network} network has no subnet yet.'),
};

export const networkAlone = defineCheck('network', {
  description: 'It exists and is an overlay network.',
  options: (is) => ({
    driver: is.optional(is.name, "The network's driver. The default is `overlay`."),
    subnet: is.optional(is.subnet, 'Its subnet.'),
  }),
  defaults: () => ({ driver: 'overlay' }),
  goals: {
    networkExists: text('{driver} 네트워크 {network|이/가} 있음', 'The {driver} network {network} exists'),
    networkWithSubnet: text(
      '서브넷이 {subnet}인 {driver} 네트워크 {network|이/가} 있음',
      'The {driver} network {network} exists, with the subnet {subnet}',
    ),
  },
  messages: networkMessages,
  terms: {
    driver: text('드라이버', 'driver'),
    subnet: text('서브넷', 'subnet'),
    overlay: text('오버레이', 'overlay'),
    bridge: text('브리지', 'bridge'),
  },
  create: ({ goals, messages, terms }, network, { driver, subnet }) => ({
    goal: sentence(subnet ? goals.networkWithSubnet : goals.networkExists, {
      network,
      driver: driver === 'overlay' || driver === 'bridge' ? terms[driver] : driver,
      subnet: subnet ?? '',
    }),
    judge: (now) => {
      const found = networkNamed(now, network);
      const have = (found ?? localNetwork(now, network))?.driver;
      if (have === undefined) return unmet(messages.noNetwork, { network });
      if (!found || have !== driver)
        return unmet(messages.network, { network, what: terms.driver, have, want: driver });
      if (subnet === undefined || found.subnet === subnet) return met;
      if (found.subnet === undefined) return unmet(messages.noSubnet, { network });
      return unmet(messages.network, { network, what: terms.subnet, have: found.subnet, want: subnet });
    },
  }),
});

/** A judge that says so while the service or the network is missing. */
const withNetwork = (
  service: string,
  network: string,
  judge: (found: ServiceView, id: string, now: View) => Judgement,
) =>
  withService(service, (found, now) => {
    const id = networkNamed(now, network)?.id;
    if (id !== undefined) return judge(found, id, now);
    const have = localNetwork(now, network)?.driver;
    return have ? unmet(networkMessages.local, { network, have }) : unmet(networkMessages.noNetwork, { network });
  });

const networkIdsOf = (tasks: readonly TaskView[]): string[] =>
  tasks.flatMap(({ networks }) => networks.map(({ networkId }) => networkId));

export const serviceNetwork = defineCheck('service.network', {
  description: 'A running task is attached to this network.',
  value: (is) => is.name,
  goals: {
    attached: text('{service|이/가} {network} 네트워크에 연결됨', '{service} is attached to the {network} network'),
  },
  messages: {
    joined: text(
      '{service|이/가} 아직 {network} 네트워크에 연결되지 않았어요.',
      "{service} isn't attached to the {network} network yet.",
    ),
    noTaskOnNetwork: text(
      '{service|을/를} {network} 네트워크에 연결하도록 설정했지만, 거기서 실행 중인 태스크가 아직 없어요.',
      '{service} is set to use the {network} network, but has no task running on it yet.',
    ),
  },
  create: ({ goals, messages }, service, network) => ({
    goal: sentence(goals.attached, { service, network }),
    judge: withNetwork(service, network, ({ spec }, id, now) => {
      const running = tasksOf(now, service).filter(({ state }) => state === 'running');
      if (networkIdsOf(running).includes(id)) return met;
      const isInSpec = spec.TaskTemplate.Networks?.some(({ Target }) => Target === id);
      return unmet(isInSpec ? messages.noTaskOnNetwork : messages.joined, { service, network });
    }),
  }),
});

export const serviceVipOn = defineCheck('service.vip-on', {
  description: 'The service has a virtual IP on this network.',
  value: (is) => is.name,
  goals: {
    vip: text('{network} 네트워크에 {service}의 VIP가 있음', '{service} has a virtual IP on the {network} network'),
  },
  messages: {
    noVip: text(
      '{network} 네트워크에 {service}의 VIP가 없어요.',
      '{service} has no virtual IP on the {network} network.',
    ),
  },
  create: ({ goals, messages }, service, network) => ({
    goal: sentence(goals.vip, { service, network }),
    judge: withNetwork(service, network, ({ virtualIps }, id) =>
      virtualIps[id] ? met : unmet(messages.noVip, { service, network }),
    ),
  }),
});

/** A judge of two services, both of which have to exist. */
const withServices = (service: string, other: string, judge: (now: View, ...both: ServiceView[]) => Judgement) =>
  withService(service, (first, now) => withService(other, (second) => judge(now, first, second))(now));

/** The name of a network that all of these services ask for. */
const networkInSpecs = (now: View, services: readonly ServiceView[]): string | undefined =>
  networksOf(now).find(({ id }) =>
    services.every(({ spec }) => spec.TaskTemplate.Networks?.some(({ Target }) => Target === id)),
  )?.name;

export const sharesNetworkWith = defineCheck('service.shares-network-with', {
  description: 'The two services share a network other than `ingress`.',
  value: (is) => is.name,
  goals: { canReach: text('{service|이/가} {target|을/를} 호출할 수 있음', '{service} can reach {target}') },
  messages: {
    apart: text(
      '{service|과/와} {name|이/가} 함께 쓰는 네트워크가 없어요.',
      "{service} and {name} don't share a network yet.",
    ),
  },
  create: ({ goals, messages }, service, name) => ({
    goal: sentence(goals.canReach, { service, target: name }),
    judge: withServices(service, name, (now) =>
      sharedNetwork(now, service, name) ? met : unmet(messages.apart, { service, name }),
    ),
  }),
});

export const isolatedFrom = defineCheck('service.isolated-from', {
  description: 'The two services share no network other than `ingress`.',
  value: (is) => is.name,
  goals: { cannotReach: text('{service|이/가} {target|을/를} 호출할 수 없음', "{service} can't reach {target}") },
  messages: {
    together: text(
      '{service|과/와} {name|이/가} 둘 다 {network} 네트워크에 있어요. 서로 다른 네트워크로 분리하세요.',
      "{service} and {name} are both on the {network} network, but they shouldn't share one.",
    ),
  },
  create: ({ goals, messages }, service, name) => ({
    goal: sentence(goals.cannotReach, { service, target: name }),
    judge: withServices(service, name, (now, ...both) => {
      // The tasks alone would make a service look isolated while its only task is being replaced.
      const network = sharedNetwork(now, service, name) ?? networkInSpecs(now, both);
      return network ? unmet(messages.together, { service, name, network }) : met;
    }),
  }),
});

export const serviceUniqueName = defineCheck('service.unique-name', {
  description: "No other service with tasks uses this service's name as an alias.",
  value: (is) => is.yes,
  goals: {
    uniqueName: text('{service|을/를} 조회하면 그 서비스만 나옴', 'The name {service} resolves to that service only'),
  },
  messages: { nameTaken: text('{name}에도 {service} 별칭이 있어요.', '{name} also answers to the name {service}.') },
  create: ({ goals, messages }, service) => ({
    goal: sentence(goals.uniqueName, { service }),
    judge: withService(service, (_, now) => {
      const other = servicesOf(now).find(
        ({ name, spec, desired, running }) =>
          name !== service &&
          desired + running > 0 &&
          spec.TaskTemplate.Networks?.some(({ Aliases }) => Aliases?.includes(service)),
      );
      return other ? unmet(messages.nameTaken, { service, name: other.name }) : met;
    }),
  }),
});

export const serviceResolves = defineCheck('service.resolves', {
  description: "In the service's containers, this DNS name leads to one running service and no other.",
  value: (is) => is.name,
  options: (is) => ({
    to: is.optional(is.name, 'The service that the name must lead to. The default is the service of that name.'),
  }),
  defaults: (_, name) => ({ to: name }),
  goals: {
    resolves: text(
      '{service}에서 {name|을/를} 조회하면 {target|이/가} 나옴',
      'In {service}, the name {name} resolves to {target}',
    ),
  },
  messages: {
    otherService: text(
      '{service}에서 {name|을/를} 조회하면 {have|이/가} 나와요.',
      'From {service}, {name} resolves to {have}.',
    ),
  },
  create: ({ goals, messages }, service, name, { to: target }) => ({
    goal: sentence(goals.resolves, { service, name, target }),
    judge: withService(service, (_, now) => {
      const own = networkIdsOf(runningTasks(now, service));
      const shared = networksOf(now).filter(({ id, ingress }) => !ingress && own.includes(id));
      const answersOn = (each: ServiceView, network: SwarmNetworkView): boolean => {
        const given = each.spec.TaskTemplate.Networks?.find(
          ({ Target }) => Target === network.id || Target === network.name,
        );
        const hasName = each.name === name || given?.Aliases?.includes(name) === true;
        return hasName && networkIdsOf(runningTasks(now, each.name)).includes(network.id);
      };
      const found = servicesOf(now).filter((each) => shared.some((network) => answersOn(each, network)));
      if (found.length === 0) return unmet(sharedMessages.unknown, { service, name });
      const other = found.find((each) => each.name !== target);
      return other ? unmet(messages.otherService, { service, name, have: other.name }) : met;
    }),
  }),
});

export const containerOnOverlay = defineCheck('container.on-overlay', {
  description: 'The container is running and attached to an overlay network.',
  value: (is) => is.yes,
  goals: {
    containerAttached: text(
      '일반 컨테이너 {container|이/가} 오버레이 네트워크에 연결됨',
      'The standalone container {container} is attached to an overlay network',
    ),
  },
  messages: {
    notAttached: text(
      '오버레이 네트워크에 연결된 {container} 컨테이너가 아직 없어요.',
      'No container named {container} is attached to an overlay network yet.',
    ),
  },
  create: ({ goals, messages }, container) => ({
    goal: sentence(goals.containerAttached, { container }),
    judge: (now) => {
      const own = runningContainers(now).filter(({ name, taskId }) => name === container && taskId === undefined);
      const isAttached = own.some(({ networks }) => Object.keys(networks).some((name) => networkNamed(now, name)));
      return isAttached ? met : unmet(messages.notAttached, { container });
    },
  }),
});
