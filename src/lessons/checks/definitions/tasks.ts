import { text } from '../../../i18n/text.ts';
import type { TaskView, View } from '../../../lab/index.ts';
import { defineCheck } from '../define.ts';
import { met, satisfies, sentence, unmet } from '../predicate.ts';
import {
  countOnHost,
  hostOf,
  isReady,
  liveTasks,
  runningContainersOf,
  runningTasks,
  stillRuns,
  tasksOf,
} from '../shared/lookup.ts';
import { countLines, countRunning, hasConverged, lacksLine, listNodes, listTasks } from '../shared/real-swarm.ts';
import {
  capitalized,
  countGoal,
  sharedMessages,
  wantedCount,
  withService,
  wrongCountOnHost,
  wrongTaskCount,
} from '../shared/sentences.ts';

/* Checks on how many of a service's tasks run, and on how others have ended. */

const nodeDescription = 'Counts only on this node.';
const hostGoals = {
  noTasksOnHost: text('{host}에 {service} 태스크가 없음', '{host} runs no {service} tasks'),
  tasksOnHost: text('{host}에서 {service} 태스크 {n}개가 실행 중', '{host} runs {n} {service} {n|task|tasks}'),
  tasksOnHostAtLeast: text(
    '{host}에서 {service} 태스크가 {n}개 이상 실행 중',
    '{host} runs at least {n} {service} {n|task|tasks}',
  ),
  hostCount: text('{host}에 있는 {service}의 태스크 수: {bound}', "{service}'s task count on {host} is {bound}"),
};

export const tasksRunning = defineCheck('tasks.running', {
  description: 'How many tasks are running and meant to keep running, whatever their spec.',
  value: (is) => is.count,
  options: (is) => ({ node: is.optional(is.host, nodeDescription) }),
  goals: {
    ...hostGoals,
    running: text('{service}의 태스크 {n}개가 실행 중', '{service} is running {n} {n|task|tasks}'),
    runningAtLeast: text('{service}의 태스크 {n}개 이상이 실행 중', '{service} is running at least {n} {n|task|tasks}'),
    runningCount: text('실행 중인 {service}의 태스크 수: {bound}', "{service}'s running task count is {bound}"),
  },
  create: ({ goals }, service, wanted, { node: host }) => {
    if (host === undefined)
      return {
        goal: countGoal(
          wanted,
          { '=': goals.running, '>=': goals.runningAtLeast, other: goals.runningCount },
          { service },
        ),
        judge: (now) => {
          const have = runningTasks(now, service).length;
          return satisfies(have, wanted) ? met : wrongTaskCount(service, have, wanted);
        },
        onRealSwarm: countRunning(service, wanted),
      };
    const exactly = wanted[1] === 0 ? goals.noTasksOnHost : goals.tasksOnHost;
    return {
      goal: countGoal(
        wanted,
        { '=': exactly, '>=': goals.tasksOnHostAtLeast, other: goals.hostCount },
        { service, host },
      ),
      judge: (now) => {
        const have = countOnHost(now, service, host);
        return satisfies(have, wanted)
          ? met
          : withService(service, () => wrongCountOnHost(service, host, have, wanted))(now);
      },
      onRealSwarm: countLines(listTasks(service, '{{.Node}} {{.CurrentState}}'), `^${host} Running`, wanted),
    };
  },
});

export const taskContainers = defineCheck('tasks.containers', {
  description: 'How many of their containers are really running on a node, even if the managers have given up on them.',
  value: (is) => is.count,
  options: (is) => ({ node: is.required(is.host, nodeDescription) }),
  goals: hostGoals,
  messages: {
    containersOnHost: text(
      '{host}에서 실행 중인 {service} 컨테이너가 {have}개예요. {want|이어야/여야} 해요.',
      '{host} runs {have} {service} {have|container|containers}, but it should run {want}.',
    ),
  },
  create: ({ goals, messages }, service, wanted, { node: host }) => ({
    goal: countGoal(wanted, { '>=': goals.tasksOnHostAtLeast, other: goals.hostCount }, { service, host }),
    judge: (now) => {
      const have = runningContainersOf(now, service).filter((each) => each.host === host).length;
      return satisfies(have, wanted)
        ? met
        : unmet(messages.containersOnHost, { service, host, have, want: wantedCount(wanted) });
    },
  }),
});

export const tasksOnReadyNodes = defineCheck('tasks.on-ready-nodes', {
  description:
    'Exactly this many tasks are running on Ready nodes. For a while, a restored swarm also lists those of lost nodes as running.',
  value: (is) => is.number,
  goals: {
    oneOnReadyNode: text(
      '`Ready`인 노드에서 {service}의 태스크 1개가 실행 중',
      '{service} is running 1 task on a `Ready` node',
    ),
    onReadyNodes: text(
      '`Ready`인 노드에서 {service}의 태스크 {n}개가 실행 중',
      '{service} is running {n} tasks on `Ready` nodes',
    ),
  },
  messages: {
    notOnReadyNodes: text(
      '`Ready`인 노드에서 {service}의 태스크 {have}개가 실행 중이에요. {n}개여야 해요.',
      '{service} is running {have} {have|task|tasks} on `Ready` nodes, but it should run {n}.',
    ),
  },
  create: ({ goals, messages }, service, n) => ({
    goal: sentence(n === 1 ? goals.oneOnReadyNode : goals.onReadyNodes, { service, n }),
    judge: (now) => {
      const have = runningTasks(now, service).filter(({ nodeId }) => isReady(now, nodeId)).length;
      return have === n ? met : unmet(messages.notOnReadyNodes, { service, have, n });
    },
    onRealSwarm: `${lacksLine(listNodes('{{.Status}}'), 'Unknown')} && ${hasConverged(service, n)}`,
  }),
});

export const tasksRestarting = defineCheck('tasks.restarting', {
  description: 'A new task is waiting for the restart delay to pass.',
  value: (is) => is.yes,
  goals: {
    restartDelayed: text(
      '{service}의 새 태스크가 재시작을 기다림',
      'A new {service} task is waiting out the restart delay',
    ),
  },
  messages: {
    notDelayed: text('재시작을 기다리는 {service} 태스크가 없어요.', 'No {service} task is waiting to restart.'),
  },
  create: ({ goals, messages }, service) => ({
    goal: sentence(goals.restartDelayed, { service }),
    judge: withService(service, (_, now) => {
      const waits = tasksOf(now, service).some(
        ({ state, desiredState }) => state === 'ready' && desiredState === 'ready',
      );
      return waits ? met : unmet(messages.notDelayed, { service });
    }),
  }),
});

export const tasksStopped = defineCheck('tasks.stopped', {
  description: 'The service exists, but no task is running and none will be started.',
  value: (is) => is.yes,
  goals: { allEnded: text('{service}의 태스크가 모두 끝남', 'All {service} tasks have ended') },
  create: ({ goals }, service) => ({
    goal: sentence(goals.allEnded, { service }),
    judge: withService(service, (_, now) =>
      liveTasks(now, service).length > 0 ? unmet(sharedMessages.alive, { service }) : met,
    ),
  }),
});

export const tasksKept = defineCheck('tasks.kept', {
  description: 'The tasks that were running when the step began are still running.',
  value: (is) => is.yes,
  options: (is) => ({ except: is.optional(is.host, 'Ignores the tasks on this node.') }),
  goals: {
    tasksKept: text('{service}의 기존 태스크가 계속 실행 중', 'The existing {service} tasks keep running'),
    keptElsewhere: text(
      '{host} 외의 노드에 있던 {service} 태스크는 계속 실행 중',
      "The {service} tasks that aren't on {host} keep running",
    ),
  },
  messages: {
    replaced: text(
      '{service}의 기존 태스크가 교체됐어요. 실행 취소를 누르고 다시 해 보세요.',
      'That replaced the running {service} tasks. Press Undo and try again.',
    ),
  },
  create: ({ goals, messages }, service, _, { except: host }) => ({
    goal:
      host === undefined ? sentence(goals.tasksKept, { service }) : sentence(goals.keptElsewhere, { service, host }),
    begin: (start) => {
      const before = runningTasks(start, service).filter((task) => hostOf(start, task) !== host);
      return ({ now }) => (before.every((task) => stillRuns(now, task)) ? met : unmet(messages.replaced, { service }));
    },
  }),
});

/** The exit code of a container that ended while its engine wasn't running. */
const unseenEnd = 255;

/** Tasks are counted as they end, because the swarm deletes old ones. */
function defineEnded(finalState: 'complete' | 'failed' | 'rejected' | 'shutdown') {
  const state = capitalized(finalState);
  return defineCheck(`tasks.${finalState}`, {
    description: `This many tasks have ended as \`${state}\` during the step.`,
    value: (is) => is.minimum,
    options: (is) => ({
      exited: is.optional(
        is.yes,
        'Counts only containers that exited, not those that went down with their host or engine.',
      ),
    }),
    goals: {
      ended: text(
        '{service}의 태스크 {n}개가 {state|으로/로} 끝남',
        '{n} {service} {n|task has|tasks have} ended as {state}',
      ),
    },
    messages: {
      history: text(
        '{service}의 태스크 {have}개가 {state|으로/로} 끝났어요. {n}개가 필요해요.',
        '{have} {service} {have|task has|tasks have} ended as {state}, and you need {n}.',
      ),
      noHistory: text(
        '{state|으로/로} 끝난 {service} 태스크가 아직 없어요.',
        'No {service} task has ended as {state} yet.',
      ),
      cutOff: text(
        '호스트나 엔진이 꺼져서 끝난 태스크는 세지 않아요.',
        "Tasks that stopped because their host or engine went down don't count.",
      ),
    },
    create: ({ goals, messages }, service, n, { exited }) => ({
      goal: sentence(goals.ended, { service, n, state }),
      begin: (start) => {
        const endedIn = (view: View): TaskView[] => tasksOf(view, service).filter((task) => task.state === finalState);
        const before = new Set(endedIn(start).map(({ id }) => id));
        const [counted, others] = [new Set<string>(), new Set<string>()];
        return ({ now }) => {
          for (const { id, exitCode = unseenEnd } of endedIn(now))
            if (!before.has(id)) (exited && exitCode === unseenEnd ? others : counted).add(id);
          const have = counted.size;
          if (have >= n) return met;
          if (others.size > 0) return unmet(messages.cutOff);
          return unmet(have === 0 ? messages.noHistory : messages.history, { service, state, have, n });
        };
      },
      onRealSwarm: exited
        ? undefined
        : countLines(`docker service ps --format '{{.CurrentState}}' ${service}`, `^${state}`, ['>=', n]),
    }),
  });
}

export const tasksComplete = defineEnded('complete');
export const tasksFailed = defineEnded('failed');
export const tasksRejected = defineEnded('rejected');
export const tasksShutdown = defineEnded('shutdown');
