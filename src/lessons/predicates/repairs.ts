import type { View } from '../../lab/index.ts';
import { runningTasks, serviceNamed, tagged, tasksOf } from './lookup.ts';
import { messages } from './messages.ts';
import { met, stateless, unmet, type Predicate } from './predicate.ts';
import { watchRequests } from './requests.ts';
import { conv } from './services.ts';
import { text, type Text } from '../../i18n/text.ts';
import { unfinishedUpdate, wrongCountOnHost } from './shortfalls.ts';

/* Checks on a swarm that the learner repairs: their messages tell what is still wrong, and never why. */

/** The messages of these checks. They are here because every lesson loads the other messages. */
export const repairMessages = {
  notReady: text('`Ready`가 아닌 노드가 {n}대 있어요.', "{n|node isn't/nodes aren't} `Ready`."),
  unreachable: text(
    '매니저 {have}대 중 {n}대가 응답하지 않아요.',
    "{n} of {have|manager/managers} {n:isn't/aren't} reachable.",
  ),
  evenManagers: text(
    '매니저가 {have}대예요. 홀수여야 해요.',
    'The swarm has {have} managers, but it needs an odd number.',
  ),
  notHeard: text(
    '새 리더에 아직 연결되지 않은 노드가 {n}대예요. 몇 초 걸릴 수 있어요.',
    "{n|node hasn't/nodes haven't} reconnected to the new leader yet. This can take a few seconds.",
  ),
  recreated: text(
    '{S|을/를} 지우고 새로 만들었어요. 실행 취소를 누르고 원래 있던 서비스를 고쳐 보세요.',
    '{S} was removed and recreated. Press Undo and repair the original instead.',
  ),
  removed: text(
    '{S|을/를} 지웠어요. 실행 취소를 누르고 그 서비스를 고쳐 보세요.',
    '{S} was removed. Press Undo and repair it instead.',
  ),
  tooFew: text(
    '{S}의 태스크가 {have}개로 설정돼 있어요. {n}개 이상이어야 해요.',
    '{S} is set to run {have|task/tasks}, but it should run at least {n}.',
  ),
  otherService: text('{S}에서 {name|을/를} 조회하면 {have|이/가} 나와요.', 'From {S}, {name} resolves to {have}.'),
  images: text(
    '{S}의 태스크가 서로 다른 이미지 {have}가지를 쓰고 있어요.',
    'The {S} tasks run {have} different images.',
  ),
  shutPort: text('{p}번 포트가 아직 공개되지 않았어요.', "Port {p} isn't published yet."),
  unanswered: text(
    '{p}번 포트로 보낸 요청 중 일부가 응답을 받지 못해요.',
    'Some requests to port {p} get no response.',
  ),
  notWorking: text('{p}번 포트에서 200 응답을 아직 받지 못했어요.', "Port {p} hasn't returned a 200 response yet."),
  notYetSteady: text(
    '모두 정상이에요. 이대로 유지되는지 {n}초 더 지켜볼게요.',
    'Everything looks right, and has to stay that way for {n|more second/more seconds}.',
  ),
} as const satisfies Readonly<Record<string, Text>>;

const second = 1_000_000;

/** All the predicates have held together for so many virtual seconds without interruption. */
export function steady(predicates: readonly Predicate[], seconds: number): Predicate {
  return {
    name: `steady=${seconds}s`,
    combination: { type: 'steady', parts: predicates, seconds },
    begin: (start) => {
      const judges = predicates.map((predicate) => predicate.begin(start));
      let since: number | undefined;
      return (moment) => {
        const hold = judges.map((judge) => judge(moment)).every((verdict) => verdict.met);
        since = hold ? (since ?? moment.now.clock.now) : undefined;
        if (since === undefined) return { met: false };
        const n = seconds - Math.floor((moment.now.clock.now - since) / second);
        return n <= 0 ? met : unmet(repairMessages.notYetSteady, { n });
      };
    },
  };
}

const nodesOf = (now: View) => Object.values(now.swarm?.nodes ?? {});

/** Every node in the list is Ready. */
export const allReady: Predicate = stateless('nodes=ready', (now) => {
  const others = nodesOf(now).filter(({ state }) => state !== 'ready');
  const unheard = others.filter(({ state }) => state === 'unknown').length;
  if (unheard > 0) return unmet(repairMessages.notHeard, { n: unheard });
  return others.length === 0 ? met : unmet(repairMessages.notReady, { n: others.length });
});

/**
 * The services from the beginning of the step still exist: removing one and creating it again does not count as a
 * repair.
 */
export const sameServices: Predicate = {
  name: 'services=same',
  begin: (start) => {
    const before = Object.values(start.swarm?.services ?? {});
    return ({ now }) => {
      const gone = before.find(({ id }) => !now.swarm?.services[id]);
      if (!gone) return met;
      const { name: S } = gone;
      return unmet(serviceNamed(now, S) ? repairMessages.recreated : repairMessages.removed, { S });
    };
  },
};

/** The service should run at least `n` tasks, and all tasks that it should run are running. */
export function enough(S: string, n: number): Predicate {
  return {
    name: `enough(${S},${n})`,
    begin: (start) => {
      const judge = conv(S).begin(start);
      return (moment) => {
        const have = serviceNamed(moment.now, S)?.desired ?? n;
        return have < n ? unmet(repairMessages.tooFew, { S, have, n }) : judge(moment);
      };
    },
  };
}

/** All managers are reachable, and their number is odd. */
export const oddManagers: Predicate = stateless('mgrs=odd', (now) => {
  const all = nodesOf(now).filter(({ role }) => role === 'manager');
  const r = all.filter(({ reachability }) => reachability === 'reachable').length;
  if (all.length === 0) return unmet(messages.noLeader);
  if (r < all.length) return unmet(repairMessages.unreachable, { have: all.length, n: all.length - r });
  return r % 2 === 1 ? met : unmet(repairMessages.evenManagers, { have: r });
});

/** At least `k` of the service's tasks run on each Ready node, whether or not it takes new ones. */
export function everywhere(S: string, k: number): Predicate {
  return stateless(`everywhere(${S})>=${k}`, (now) => {
    const tasks = runningTasks(now, S);
    const lacking = nodesOf(now)
      .filter(({ state }) => state === 'ready')
      .map(({ id, hostname }) => ({ hostname, count: tasks.filter(({ nodeId }) => nodeId === id).length }))
      .find(({ count }) => count < k);
    return lacking ? wrongCountOnHost(S, lacking.hostname, lacking.count, '>=', k) : met;
  });
}

/** All tasks that the service has or is about to start use one image. */
export function oneImage(S: string): Predicate {
  return stateless(`images(${S})=1`, (now) => {
    if (!serviceNamed(now, S)) return unmet(messages.missing, { S });
    const live = tasksOf(now, S).filter(({ desiredState }) => desiredState === 'running' || desiredState === 'ready');
    const have = new Set(live.map(({ image }) => tagged(image))).size;
    return have === 1 ? met : unmet(have === 0 ? messages.noneRunning : repairMessages.images, { S, have });
  });
}

/** No update of the service is in progress or has stopped halfway. */
export function updateOver(S: string): Predicate {
  return stateless(`updateOver(${S})`, (now) => {
    const service = serviceNamed(now, S);
    if (!service) return unmet(messages.missing, { S });
    const have = service.update?.state;
    return have === undefined || have.endsWith('completed') ? met : unfinishedUpdate(S, have);
  });
}

/**
 * Each Ready node answers on a port that the service publishes: by its own task in host mode, else by whichever task
 * the routing mesh chooses. The check computes this from the links between hosts, and needs no requests.
 */
export function open(S: string, port: number): Predicate {
  return stateless(`open(${S},${port})`, (now) => {
    const service = serviceNamed(now, S);
    if (!service) return unmet(messages.missing, { S });
    const published = service.ports.find(({ PublishedPort }) => PublishedPort === port);
    if (!published) return unmet(repairMessages.shutPort, { p: port });
    const entries = nodesOf(now).filter(({ state }) => state === 'ready');
    const places = runningTasks(now, S).map(({ nodeId }) => nodeId);
    const answers = entries.every(({ id, hostname }) =>
      published.PublishMode === 'host'
        ? places.includes(id)
        : places.every((place) => connected(now, hostname, now.swarm?.nodes[place]?.hostname ?? '')),
    );
    return answers && places.length > 0 ? met : unmet(repairMessages.unanswered, { p: port });
  });
}

const connected = ({ hosts }: View, one: string, other: string): boolean =>
  !hosts[one]?.cutFrom.includes(other) && !hosts[other]?.cutFrom.includes(one);

/** A request to port `p` of any host got an answer with status 200. */
export function works(p: number): Predicate {
  return watchRequests(`works(${p})`, (since) =>
    since.some(({ port, status }) => port === p && status === 200) ? met : unmet(repairMessages.notWorking, { p }),
  );
}

/**
 * In the containers of service `C`, a name leads to the running service `S` and to no other: as its own name or as an alias,
 * on a shared network.
 */
export function resolves(C: string, name: string, S: string): Predicate {
  return stateless(`resolves(${C},${name}=${S})`, (now) => {
    if (!serviceNamed(now, C)) return unmet(messages.missing, { S: C });
    const shared = new Set(runningTasks(now, C).flatMap(({ networks }) => networks.map(({ networkId }) => networkId)));
    const found = Object.values(now.swarm?.services ?? {}).filter((service) => {
      const attached = runningTasks(now, service.name).flatMap(({ networks }) => networks);
      return attached.some(({ networkId }) => {
        const network = now.swarm?.networks[networkId];
        if (!network || network.ingress || !shared.has(networkId)) return false;
        const given = service.spec.TaskTemplate.Networks?.find(
          ({ Target }) => Target === network.id || Target === network.name,
        );
        return service.name === name || given?.Aliases?.includes(name) === true;
      });
    });
    if (found.length === 0) return unmet(messages.unknown, { S: C, name });
    const other = found.find((service) => service.name !== S);
    return other ? unmet(repairMessages.otherService, { S: C, name, have: other.name }) : met;
  });
}
