import type { ContainerView, View } from '../../lab/index.ts';
import { runningTasks, serviceNamed, tasksOf } from './lookup.ts';
import { messages } from './messages.ts';
import { met, stateless, unmet, type Predicate } from './predicate.ts';

/* Checks on the results of health checks. */

/** At least `n` running tasks have a healthy container. */
export function healthy(S: string, n: number): Predicate {
  return stateless(`healthy(${S})>=${n}`, (now) => {
    if (!serviceNamed(now, S)) return unmet(messages.missing, { S });
    const containers = runningTasks(now, S).map(({ containerId }) => now.containers[containerId ?? '']);
    const have = containers.filter((each) => each?.health === 'healthy').length;
    return have >= n ? met : unmet(have === 0 ? messages.noneHealthy : messages.healthy, { S, n, have });
  });
}

/** At least `k` tasks have become unhealthy and stopped since the step began. */
export function fellIll(S: string, k: number): Predicate {
  return {
    name: `fellIll(${S})>=${k}`,
    begin: (start) => {
      const before = new Set(unhealthyContainers(start, S).map(({ id }) => id));
      const unhealthyTasks = new Set<string>();
      return ({ now }) => {
        for (const { id, taskId } of unhealthyContainers(now, S)) if (!before.has(id)) unhealthyTasks.add(taskId ?? '');
        const running = new Set(runningTasks(now, S).map(({ id }) => id));
        const have = [...unhealthyTasks].filter((id) => !running.has(id)).length;
        return have >= k ? met : unmet(have === 0 ? messages.noneFellIll : messages.fellIll, { S, have, n: k });
      };
    },
  };
}

/** Running containers only: the engine also reports containers as unhealthy after it has stopped them for another reason. */
function unhealthyContainers(now: View, S: string): ContainerView[] {
  const tasks = new Set(tasksOf(now, S).map(({ id }) => id));
  return Object.values(now.containers).filter(
    ({ state, health, taskId }) => state === 'running' && health === 'unhealthy' && tasks.has(taskId ?? ''),
  );
}

/** Ways to end a health check so that it always succeeds. */
const cannotFail = /(?:^|\|\||;)\s*(?:true|:|exit 0|echo\b[^;|&]*)\s*$/;

/**
 * The service has a health check that asks its own server, and that would fail without an answer.
 * @param path the path that the check has to request, such as `/health`; by default any
 */
export function probes(S: string, path?: string): Predicate {
  return {
    name: path === undefined ? `probes(${S})` : `probes(${S},${path})`,
    begin: (start) => {
      let last = start.requests.at(-1)?.id ?? -1;
      /** Health checks that have got an answer. */
      const answered = new Set<string>();
      return ({ now }) => {
        const command = serviceNamed(now, S)?.spec.TaskTemplate.ContainerSpec?.Healthcheck?.Test?.slice(1).join(' ');
        for (const { id, from, containerId, outcome } of now.requests) {
          const asksItself = id > last && from === containerId && outcome === 'answered';
          const task = asksItself && now.swarm?.tasks[now.containers[from]?.taskId ?? ''];
          if (task && task.serviceName === S && task.upToDate && command) answered.add(command);
        }
        last = now.requests.at(-1)?.id ?? last;
        if (!command || !answered.has(command) || cannotFail.test(command)) return unmet(messages.unprobed, { S });
        // The view does not contain the paths of requests, so look for the path in the command.
        const asked = path === undefined || command.split(/[\s'"]/).some((word) => word.endsWith(path));
        return asked ? met : unmet(messages.otherPath, { S, path });
      };
    },
  };
}
