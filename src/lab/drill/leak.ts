import { second, type Co, type Micros } from '../../emulator/sim/index.ts';
import type { Cluster } from '../cluster.ts';
import { tasksOf, type RunningTask } from './tasks.ts';
import type { Mishap } from './types.ts';

/** From the start of a leak until the task is killed. */
const fillTime: Micros = 5 * second;
/** How long a replacement may take, and how often it's looked for. */
const [patience, lookEvery] = [120 * second, second];
/** So many tasks show what would happen to all. */
const mostTasks = 3;

const nameOf = ({ container }: RunningTask): string => container.name.replace(/^\/|\.\w{25}/g, '');

/** Whether a host has room for all of the service's tasks on it, once each has grown to its limit. */
function hasRoom({ machine }: RunningTask, all: readonly RunningTask[]): boolean {
  const limits = all.flatMap((each) => (each.machine === machine ? (each.container.space?.memory ?? Infinity) : []));
  return limits.reduce((sum, limit) => sum + limit, 0) < machine.host.memory;
}

/** Lets a service's tasks grow until the kernel kills them, and waits for each one's replacement. */
export function* leak(service: string, cluster: Cluster, wait: (span: Micros) => Co<void>): Co<Mishap | undefined> {
  const all = tasksOf(service, cluster);
  if (all.length === 0) return { is: 'notRunning', name: service };
  const serving = (): number =>
    tasksOf(service, cluster).filter(({ container }) => (container.health?.status ?? 'healthy') === 'healthy').length;
  const wanted = serving();
  for (const task of all.slice(0, mostTasks)) {
    const isContained = hasRoom(task, tasksOf(service, cluster));
    yield* wait(fillTime);
    const main = task.container.space?.processes.get(1);
    main?.thread(main.hold(Infinity));
    const mishap = { name: nameOf(task), host: task.machine.host.name };
    if (!isContained) return { is: 'outOfMemory', ...mishap };
    let waited = 0;
    do yield* wait(lookEvery);
    while (serving() < wanted && (waited += lookEvery) < patience);
    if (serving() < wanted) return { is: 'notReplaced', ...mishap };
  }
  return undefined;
}
