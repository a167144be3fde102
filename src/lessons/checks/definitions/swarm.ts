import { text } from '../../../i18n/text.ts';
import type { SwarmView } from '../../../lab/index.ts';
import { defineCheck, type Sentences } from '../define.ts';
import { met, satisfies, sentence, unmet } from '../predicate.ts';
import { countManagers, nodesOf, readyNodes } from '../shared/lookup.ts';
import { countLines, hasLine, listNodes } from '../shared/real-swarm.ts';
import { countGoal, sharedMessages, wantedCount, wantedValue } from '../shared/sentences.ts';

/* Checks on the swarm as a whole: its nodes, its leader and its settings. */

export const swarmActive = defineCheck('swarm.active', {
  description: 'A swarm exists, and a manager answers.',
  value: (is) => is.yes,
  goals: { swarm: text('스웜이 있음', 'A swarm exists') },
  messages: { noSwarm: text('아직 스웜이 없어요.', "There's no swarm yet.") },
  create: ({ goals, messages }) => ({
    goal: sentence(goals.swarm),
    judge: (now) => (now.swarm ? met : unmet(messages.noSwarm)),
  }),
});

export const swarmReady = defineCheck('swarm.ready', {
  description: 'Exactly this many nodes are Ready, or all.',
  value: (is) => is.either(is.oneOf('all'), is.number),
  goals: {
    allReady: text('목록의 모든 노드가 `Ready` 상태임', 'Every node in the list is `Ready`'),
    readyNodes: text('노드 {n}대가 `Ready` 상태임', '{n} {n|node|nodes} {n|is|are} `Ready`'),
  },
  messages: {
    ready: text(
      '`Ready`인 노드가 {have}대예요. {n}대여야 해요.',
      '{have} {have|node is|nodes are} `Ready`, but there should be {n}.',
    ),
    notReady: text('`Ready`가 아닌 노드가 {n}대 있어요.', "{n} {n|node isn't|nodes aren't} `Ready`."),
    notHeard: text(
      '새 리더에 아직 연결되지 않은 노드가 {n}대예요. 몇 초 걸릴 수 있어요.',
      "{n} {n|node hasn't|nodes haven't} reconnected to the new leader yet. This can take a few seconds.",
    ),
  },
  create: ({ goals, messages }, n) => {
    if (n !== 'all')
      return {
        goal: sentence(goals.readyNodes, { n }),
        judge: (now) =>
          readyNodes(now).length === n ? met : unmet(messages.ready, { have: readyNodes(now).length, n }),
        onRealSwarm: countLines(listNodes('{{.Status}}'), '^Ready', ['=', n]),
      };
    return {
      goal: sentence(goals.allReady),
      judge: (now) => {
        const others = nodesOf(now).filter(({ state }) => state !== 'ready');
        const unheard = others.filter(({ state }) => state === 'unknown').length;
        if (unheard > 0) return unmet(messages.notHeard, { n: unheard });
        return others.length === 0 ? met : unmet(messages.notReady, { n: others.length });
      },
      onRealSwarm: `! ${listNodes('{{.Status}}')} | grep -qv Ready`,
    };
  },
});

export const swarmPromoted = defineCheck('swarm.promoted', {
  description: 'How many working nodes are meant to be managers. Unlike with `managers`, a promotion counts at once.',
  value: (is) => is.count,
  goals: { promotedCount: text('매니저로 지정한 노드 수: {bound}', 'The number of promoted nodes is {bound}') },
  messages: {
    promotedCount: text(
      '매니저로 지정한 노드가 {have}대예요. {want|이어야/여야} 해요.',
      '{have} {have|node is|nodes are} promoted, but you need {want}.',
    ),
  },
  create: ({ goals, messages }, wanted) => ({
    goal: countGoal(wanted, { other: goals.promotedCount }),
    judge: (now) => {
      const have = nodesOf(now).filter(
        ({ desiredRole, reachability, state }) =>
          desiredRole === 'manager' &&
          (reachability === undefined ? state === 'ready' : reachability !== 'unreachable'),
      ).length;
      return satisfies(have, wanted) ? met : unmet(messages.promotedCount, { have, want: wantedCount(wanted, '대') });
    },
  }),
});

export const swarmManagers = defineCheck('swarm.managers', {
  description: 'How many managers are reachable. `odd` means that all of them are, and that their number is odd.',
  value: (is) => is.either(is.oneOf('odd'), is.count),
  goals: {
    oddManagers: text('매니저 수가 홀수이고 모두 응답함', 'There is an odd number of managers, and all are reachable'),
    managers: text('매니저 {n}대가 응답함', '{n} {n|manager|managers} {n|is|are} reachable'),
    managersAtLeast: text('매니저 {n}대 이상이 응답함', 'At least {n} {n|manager is|managers are} reachable'),
    managerCount: text('응답하는 매니저 수: {bound}', 'The number of reachable managers is {bound}'),
  },
  messages: {
    managerCount: text(
      '매니저가 {have}대예요. {want|이어야/여야} 해요.',
      'The swarm has {have} {have|manager|managers}, but it should have {want}.',
    ),
    managers: text(
      '매니저 {have}대 중 {reachable}대가 응답해요. {want|이어야/여야} 해요.',
      '{reachable} of {have} {have|manager|managers} {reachable|is|are} reachable, but you need {want}.',
    ),
    unreachable: text(
      '매니저 {have}대 중 {n}대가 응답하지 않아요.',
      "{n} of {have} {have|manager|managers} {n|isn't|aren't} reachable.",
    ),
    evenManagers: text(
      '매니저가 {have}대예요. 홀수여야 해요.',
      'The swarm has {have} managers, but it needs an odd number.',
    ),
  },
  create: ({ goals, messages }, wanted) => {
    if (wanted !== 'odd')
      return {
        goal: countGoal(wanted, { '=': goals.managers, '>=': goals.managersAtLeast, other: goals.managerCount }),
        judge: (now) => {
          const { have, reachable } = countManagers(now);
          if (satisfies(reachable, wanted)) return met;
          const message = reachable === have ? messages.managerCount : messages.managers;
          return unmet(message, { have, reachable, want: wantedCount(wanted, '대') });
        },
        onRealSwarm: countLines(listNodes('{{.ManagerStatus}}'), '^(Leader|Reachable)', wanted),
      };
    return {
      goal: sentence(goals.oddManagers),
      judge: (now) => {
        const { have, reachable } = countManagers(now);
        if (have === 0) return unmet(sharedMessages.noLeader);
        if (reachable < have) return unmet(messages.unreachable, { have, n: have - reachable });
        return have % 2 === 1 ? met : unmet(messages.evenManagers, { have });
      },
    };
  },
});

export const swarmLeader = defineCheck('swarm.leader', {
  description: 'The swarm has a leader, or has none.',
  value: (is) => is.flag,
  goals: {
    leader: text('스웜에 리더가 있음', 'The swarm has a leader'),
    noLeader: text('스웜에 리더가 없음', 'The swarm has no leader'),
  },
  messages: { leader: text('스웜에 아직 리더가 있어요.', 'The swarm still has a leader.') },
  create: ({ goals, messages }, hasLeader) => ({
    goal: sentence(hasLeader ? goals.leader : goals.noLeader),
    judge: (now) =>
      !!now.swarm?.leader === hasLeader ? met : unmet(hasLeader ? sharedMessages.noLeader : messages.leader),
    onRealSwarm: hasLeader ? hasLine(listNodes('{{.ManagerStatus}}'), 'Leader') : '! timeout 10 docker node ls',
  }),
});

const settings = {
  'worker-token': (swarm: SwarmView) => swarm.workerToken,
  'manager-token': (swarm: SwarmView) => swarm.managerToken,
  'task-history-limit': (swarm: SwarmView) => swarm.spec.Orchestration.TaskHistoryRetentionLimit ?? 5,
  autolock: (swarm: SwarmView) => swarm.spec.EncryptionConfig.AutoLockManagers,
};

const settingTerms = {
  'worker-token': text('워커 참가 토큰', 'worker join token'),
  'manager-token': text('매니저 참가 토큰', 'manager join token'),
  'task-history-limit': text('태스크 기록 한도', 'task history limit'),
  autolock: text('자동 잠금', 'autolock'),
};

export const swarmAutolock = defineCheck('swarm.autolock', {
  description: 'Autolock is on, or off.',
  value: (is) => is.flag,
  goals: {
    autolockOn: text('자동 잠금이 켜져 있음', 'Autolock is on'),
    autolockOff: text('자동 잠금이 꺼져 있음', 'Autolock is off'),
  },
  messages: {
    autolocked: text('자동 잠금이 아직 켜져 있어요.', 'Autolock is still on.'),
    unlocked: text('자동 잠금이 아직 꺼져 있어요.', 'Autolock is still off.'),
  },
  create: ({ goals, messages }, isOn) => ({
    goal: sentence(isOn ? goals.autolockOn : goals.autolockOff),
    judge: ({ swarm }) => {
      if (!swarm) return unmet(sharedMessages.noLeader);
      return settings.autolock(swarm) === isOn ? met : unmet(isOn ? messages.unlocked : messages.autolocked);
    },
  }),
});

export const taskHistoryLimit = defineCheck('swarm.task-history-limit', {
  description: 'How many tasks the swarm keeps per slot.',
  value: (is) => is.count,
  goals: {
    settingIs: text('{field|을/를} {value|으로/로} 설정함', 'The {field} is {value}'),
    settingAtLeast: text('{field|을/를} {value} 이상으로 설정함', 'The {field} is at least {value}'),
    settingAtMost: text('{field|을/를} {value} 이하로 설정함', 'The {field} is at most {value}'),
    settingCompared: text('{field}: {bound}', 'The {field} is {bound}'),
  },
  messages: {
    cluster: text(
      '{path|은/는} 지금 {have|이에요/예요}. {want|이어야/여야} 해요.',
      'The {path} is {have}, but it should be {want}.',
    ),
  },
  create: ({ goals, messages }, wanted) => ({
    goal: countGoal(
      wanted,
      { '=': goals.settingIs, '>=': goals.settingAtLeast, '<=': goals.settingAtMost, other: goals.settingCompared },
      { field: settingTerms['task-history-limit'], value: String(wanted[1]) },
    ),
    judge: ({ swarm }) => {
      if (!swarm) return unmet(sharedMessages.noLeader);
      const have = settings['task-history-limit'](swarm);
      if (satisfies(have, wanted)) return met;
      return unmet(messages.cluster, {
        path: settingTerms['task-history-limit'],
        have: String(have),
        want: wantedValue(wanted),
      });
    },
  }),
});

export const swarmChanged = defineCheck('swarm.changed', {
  description: 'This join token or setting has changed during the step.',
  value: (is) => is.oneOf('worker-token', 'manager-token', 'task-history-limit', 'autolock'),
  goals: {
    workerTokenChanged: text('워커 참가 토큰이 바뀜', 'The worker join token has changed'),
    managerTokenChanged: text('매니저 참가 토큰이 바뀜', 'The manager join token has changed'),
    settingChanged: text('{field} 설정이 바뀜', 'The {field} setting has changed'),
  },
  messages: { unchanged: text('{path|이/가} 아직 그대로예요.', "The {path} hasn't changed yet.") },
  terms: settingTerms,
  create: ({ goals, messages, terms }, setting) => {
    const wordings: Sentences = {
      'worker-token': goals.workerTokenChanged,
      'manager-token': goals.managerTokenChanged,
    };
    return {
      goal: sentence(wordings[setting] ?? goals.settingChanged, { field: terms[setting] }),
      begin: (start) => {
        const before = start.swarm && settings[setting](start.swarm);
        return ({ now }) =>
          now.swarm && settings[setting](now.swarm) !== before
            ? met
            : unmet(messages.unchanged, { path: terms[setting] });
      },
    };
  },
});
