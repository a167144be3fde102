import type { TaskView, View } from '../../lab/index.ts';
import { runningTasks, serviceNamed, tagged, tasksOf } from './lookup.ts';
import { messages } from './messages.ts';
import { compare, met, stateless, unmet, type Comparison, type Predicate } from './predicate.ts';
import { wantedCount, wrongTaskCount } from './shortfalls.ts';

/* Checks on a service's slots, tasks and containers. */

/** The number of a service's slots whose newest task uses an image. */
export function slotsOn(view: View, S: string, reference: string): number {
  const newest = new Map<number, TaskView>();
  for (const task of tasksOf(view, S))
    if (task.createdAt >= (newest.get(task.slot)?.createdAt ?? 0)) newest.set(task.slot, task);
  return [...newest.values()].filter((task) => tagged(task.image) === tagged(reference)).length;
}

/** Compares in how many slots the newest task uses an image, even if the task has failed. */
export function slots(S: string, image: string, operator: Comparison, n: number): Predicate {
  return stateless(`slots(${S},${image})${operator}${n}`, (now) => {
    const have = slotsOn(now, S, image);
    return compare(have, operator, n) ? met : unmet(messages.slots, { S, image, have, want: wantedCount(operator, n) });
  });
}

/** Compares the number of running tasks, whatever their node, image or spec. */
export function running(S: string, operator: Comparison, n: number): Predicate {
  return stateless(`running(${S})${operator}${n}`, (now) => {
    const have = runningTasks(now, S).length;
    return compare(have, operator, n) ? met : wrongTaskCount(S, have, operator, n);
  });
}

/** The service exists, but the swarm runs no task of it and starts none. */
export function quiet(S: string): Predicate {
  return stateless(`quiet(${S})`, (now) => {
    if (!serviceNamed(now, S)) return unmet(messages.missing, { S });
    const wanted = tasksOf(now, S).some(({ desiredState }) => desiredState === 'running' || desiredState === 'ready');
    return wanted ? unmet(messages.alive, { S }) : met;
  });
}

/** Compares how many containers of the service actually run on a host, even if the swarm no longer counts them. */
export function bodies(S: string, H: string, operator: Comparison, n: number): Predicate {
  return stateless(`bodies(${S},${H})${operator}${n}`, (now) => {
    const tasks = new Set(tasksOf(now, S).map((task) => task.id));
    const have = Object.values(now.containers).filter(
      ({ host, state, taskId }) => host === H && state === 'running' && tasks.has(taskId ?? ''),
    ).length;
    return compare(have, operator, n) ? met : unmet(messages.bodies, { S, H, have, want: wantedCount(operator, n) });
  });
}

/** Both hold at the same moment. */
export function both(first: Predicate, second: Predicate): Predicate {
  return {
    name: `${first.name}&${second.name}`,
    combination: { type: 'both', parts: [first, second] },
    begin: (start) => {
      const judges = [first.begin(start), second.begin(start)] as const;
      return (moment) => {
        const [one, two] = [judges[0](moment), judges[1](moment)];
        return one.met ? two : one;
      };
    },
  };
}
