import { say, text, type Text } from '../../../i18n/text.ts';
import type { NodeView, View } from '../../../lab/index.ts';
import { defineCheck, type Rule } from '../define.ts';
import { met, sentence, unmet, type Judgement } from '../predicate.ts';
import { isReady, nodeOf, nodesOf } from '../shared/lookup.ts';
import { countLines, hasLine, hostInfo, lacksLine, listNodes } from '../shared/real-swarm.ts';
import { capitalized, sharedMessages, sharedTerms } from '../shared/sentences.ts';
import { both, worded } from './combinations.ts';

/* Checks on one node, as `docker node ls` lists it. */

export const nodeRole = defineCheck('node.role', {
  description: 'The host has joined a swarm in this role.',
  value: (is) => is.oneOf('manager', 'worker'),
  goals: {
    isManager: text('{host|이/가} 스웜의 매니저임', '{host} is a manager in the swarm'),
    isWorker: text('{host|이/가} 스웜의 워커임', '{host} is a worker in the swarm'),
  },
  messages: {
    role: text('{host|은/는} 아직 스웜의 {role|이/가} 아니에요.', "{host} isn't a swarm {role} yet."),
    otherRole: text(
      '{host|은/는} 지금 {have|이에요/예요}. {role|이어야/여야} 해요.',
      '{host} is a {have}, but it should be a {role}.',
    ),
    ledByOther: text(
      '스웜의 매니저가 {host|이/가} 아니라 {holder|이에요/예요}.',
      "The swarm's manager is {holder}, not {host}.",
    ),
  },
  terms: { manager: text('매니저', 'manager'), worker: text('워커', 'worker') },
  create: ({ goals, messages, terms }, host, want) => ({
    goal: sentence(want === 'manager' ? goals.isManager : goals.isWorker, { host }),
    judge: (now) => {
      const own = now.hosts[host]?.swarm;
      const have = own?.state === 'active' ? (own.manager ? 'manager' : 'worker') : undefined;
      if (have === want) return met;
      if (have) return unmet(messages.otherRole, { host, have: terms[have], role: terms[want] });
      const [only, ...others] = nodesOf(now);
      // `docker swarm init` ran on the wrong host.
      if (want === 'manager' && only && others.length === 0 && only.hostname !== host)
        return unmet(messages.ledByOther, { host, holder: only.hostname });
      return unmet(now.swarm && want === 'worker' ? sharedMessages.noNode : messages.role, { host, role: terms[want] });
    },
    onRealSwarm: hasLine(hostInfo(host, '{{.Swarm.ControlAvailable}}'), String(want === 'manager')),
  }),
});

/** A judge that says so while the host isn't in the swarm. */
const withNode =
  (host: string, judge: (node: NodeView) => Judgement) =>
  (now: View): Judgement => {
    const node = nodeOf(now, host);
    return node ? judge(node) : unmet(sharedMessages.noNode, { host });
  };

/** The rule for the column STATUS or AVAILABILITY. */
function columnRule(host: string, column: 'state' | 'availability', value: string, goal: Text, message: Text): Rule {
  const want = capitalized(value);
  return {
    goal: sentence(goal, { host, state: want }),
    judge: withNode(host, ({ [column]: have }) =>
      have === value ? met : unmet(message, { host, have: capitalized(have), want, what: nodeTerms.availability }),
    ),
    onRealSwarm: hasLine(listNodes('{{.Hostname}} {{.Status}} {{.Availability}}'), `^${host} .*${want}`),
  };
}

const nodeMessages = {
  status: text(
    '노드 목록에서 {host|은/는} 아직 {want|이/가} 아니라 {have|이에요/예요}.',
    'The node list still shows {host} as {have}, not {want}.',
  ),
  node: text(
    '{host}의 {what|은/는} 지금 {have|이에요/예요}. {want|이어야/여야} 해요.',
    "{host}'s {what} is {have}, but it should be {want}.",
  ),
  noLabel: text('{host}에 아직 {want} 라벨이 없어요.', "{host} doesn't have the label {want} yet."),
};
const nodeTerms = { availability: text('가용성', 'availability') };

export const nodeStatus = defineCheck('node.status', {
  description: "The node's status.",
  value: (is) => is.oneOf('ready', 'down', 'unknown', 'disconnected'),
  goals: { nodeState: text('{host|이/가} {state} 상태임', '{host} is {state}') },
  messages: nodeMessages,
  create: ({ goals, messages }, host, status) => columnRule(host, 'state', status, goals.nodeState, messages.status),
});

export const nodeAvailability = defineCheck('node.availability', {
  description: "The node's availability.",
  value: (is) => is.oneOf('active', 'pause', 'drain'),
  goals: { availability: text('{host}의 가용성이 {state}임', "{host}'s availability is {state}") },
  messages: nodeMessages,
  terms: nodeTerms,
  create: ({ goals, messages }, host, want) =>
    columnRule(host, 'availability', want, goals.availability, messages.node),
});

export const activeWorkers = defineCheck('swarm.active-workers', {
  description: 'The availability of these workers is `active`.',
  value: (is) => is.hostList,
  goals: { workersActive: text('워커도 계속 태스크를 받음', 'The workers still take tasks') },
  create: ({ goals }, hosts) =>
    worded(
      hosts.map((host) => nodeAvailability(host, 'active')).reduce((all, next) => both(all, next)),
      sentence(goals.workersActive),
    ),
});

export const nodeLabel = defineCheck('node.label', {
  description: 'The node has this label.',
  value: (is) => is.keyValue,
  goals: { nodeLabel: text('{host}에 {label} 라벨이 있음', '{host} has the label {label}') },
  messages: nodeMessages,
  create: ({ goals, messages }, host, [key, want]) => ({
    goal: sentence(goals.nodeLabel, { host, label: `${key}=${want}` }),
    judge: withNode(host, ({ labels: { [key]: have } }) => {
      if (have === undefined) return unmet(messages.noLabel, { host, want: `${key}=${want}` });
      return have === want
        ? met
        : unmet(messages.node, { host, what: say(sharedTerms.labelNamed, { key }), have, want });
    }),
    onRealSwarm: hasLine(`docker node inspect -f '{{index .Spec.Labels "${key}"}}' ${host}`, `^${want}$`),
  }),
});

export const nodeAdvertises = defineCheck('node.advertises', {
  description: "If the node is a manager, it advertises its host's own address, so that others can join.",
  value: (is) => is.oneOf('own'),
  goals: {
    ownAddress: text('다른 호스트가 {host}에 접속할 수 있음', 'The other hosts can reach {host}'),
  },
  messages: {
    otherAddress: text(
      '{host}의 주소는 {want}인데 {have|으로/로} 알리고 있어요.',
      '{host} advertises {have}, but its address is {want}.',
    ),
  },
  create: ({ goals, messages }, host) => ({
    goal: sentence(goals.ownAddress, { host }),
    judge: (now) => {
      const want = now.hosts[host]?.address ?? '';
      return withNode(host, ({ advertisedAddress: have = want }) =>
        have === want ? met : unmet(messages.otherAddress, { host, have, want }),
      )(now);
    },
  }),
});

export const nodeLeader = defineCheck('node.leader', {
  description: 'The swarm has a leader, and it is another node.',
  value: (is) => is.no,
  goals: { otherLeader: text('{host|이/가} 아닌 매니저가 리더를 맡음', 'A manager other than {host} is the leader') },
  messages: { sameLeader: text('아직 {host|이/가} 리더예요.', '{host} is still the leader.') },
  create: ({ goals, messages }, host) => ({
    goal: sentence(goals.otherLeader, { host }),
    judge: ({ swarm }) => {
      const leader = swarm?.nodes[swarm.leader ?? '']?.hostname;
      if (leader === undefined) return unmet(sharedMessages.noLeader);
      return leader === host ? unmet(messages.sameLeader, { host }) : met;
    },
    onRealSwarm: `${listNodes('{{.Hostname}} {{.ManagerStatus}}')} | grep -v '^${host} ' | grep -q Leader`,
  }),
});

export const nodeIdle = defineCheck('node.idle', {
  description: 'No task is running on the node or assigned to it.',
  value: (is) => is.yes,
  goals: { idle: text('{host}에 남은 태스크가 없음', '{host} has no tasks') },
  messages: {
    busy: text('{host}에 아직 태스크가 {have}개 남아 있어요.', '{host} still has {have} {have|task|tasks}.'),
  },
  create: ({ goals, messages }, host) => ({
    goal: sentence(goals.idle, { host }),
    judge: (now) => {
      const id = nodeOf(now, host)?.id;
      const have = Object.values(now.swarm?.tasks ?? {}).filter(
        (task) => task.nodeId === id && (task.state === 'running' || task.desiredState === 'running'),
      ).length;
      return have === 0 ? met : unmet(messages.busy, { host, have });
    },
    onRealSwarm: lacksLine(
      `docker node ps --format '{{.DesiredState}} {{.CurrentState}}' ${host}`,
      '^Running| Running',
    ),
  }),
});

export const nodeListed = defineCheck('node.listed', {
  description: 'How many rows of `docker node ls` have this hostname: 0 once it is removed.',
  value: (is) => is.number,
  goals: {
    notListed: text('{host|이/가} 노드 목록에서 빠짐', '{host} is no longer in the node list'),
    listed: text('노드 목록에 {host|이/가} {n}줄 있음', '{host} has {n} {n|row|rows} in the node list'),
  },
  messages: {
    rows: text(
      '노드 목록에 {host|이/가} {have}줄 있어요. {n}줄이어야 해요.',
      'The node list has {have} {have|row|rows} for {host}, but it should have {n}.',
    ),
    stillListed: text('{host|이/가} 아직 노드 목록에 있어요.', '{host} is still in the node list.'),
    notListed: text('{host|이/가} 노드 목록에 없어요.', "{host} isn't in the node list."),
  },
  create: ({ goals, messages }, host, n) => ({
    goal: sentence(n === 0 ? goals.notListed : goals.listed, { host, n }),
    judge: (now) => {
      const have = nodesOf(now).filter(({ hostname }) => hostname === host).length;
      if (have === n) return met;
      return unmet(n === 0 ? messages.stillListed : have === 0 ? messages.notListed : messages.rows, { host, have, n });
    },
    onRealSwarm: countLines(listNodes('{{.Hostname}}'), `^${host}$`, ['=', n]),
  }),
});

export const nodeRejoined = defineCheck('node.rejoined', {
  description: 'The host has joined as a new node during the step, and is Ready.',
  value: (is) => is.yes,
  goals: { rejoined: text('{host|이/가} 새 노드로 참가함', '{host} has joined as a new node') },
  messages: {
    sameNode: text('{host|이/가} 아직 새 노드로 참가하지 않았어요.', "{host} hasn't joined as a new node yet."),
  },
  create: ({ goals, messages }, host) => ({
    goal: sentence(goals.rejoined, { host }),
    begin:
      (start) =>
      ({ now }) => {
        const id = now.hosts[host]?.swarm.nodeId;
        return id !== undefined && id !== nodeOf(start, host)?.id && isReady(now, id)
          ? met
          : unmet(messages.sameNode, { host });
      },
  }),
});
