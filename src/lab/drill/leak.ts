import { second, type Co, type Micros } from '../../emulator/sim/index.ts';
import { memoryOf } from '../../emulator/host/process/usage.ts';
import type { Cluster } from '../cluster.ts';
import { tasksOf, type RunningTask } from './tasks.ts';
import type { Mishap } from './types.ts';

/** A leaking task doubles its memory this often. */
const doublingTime: Micros = 2 * second;
const mebibyte = 2 ** 20;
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

interface Watcher {
  readonly wait: (span: Micros) => Co<void>;
  /** Gets a task's name and memory, as `docker stats` has them. */
  readonly show: (usage: string | undefined) => void;
}

function* growUntilKilled(task: RunningTask, { wait, show }: Watcher): Co<void> {
  const { space } = task.container;
  const main = space?.processes.get(1);
  if (!space || !main) return;
  const limit = space.memory ?? task.machine.host.memory;
  for (let bytes = memoryOf(main); bytes <= limit && space.processes.get(1) === main;) {
    show(`${nameOf(task)} ${Math.round(bytes / mebibyte)}MiB / ${Math.round(limit / mebibyte)}MiB`);
    yield* wait(doublingTime);
    bytes *= 2;
    main.thread(main.growTo(bytes));
  }
  show(undefined);
}

/** Lets a service's tasks grow until the kernel kills them, and waits for each one's replacement. */
export function* leak(service: string, cluster: Cluster, watcher: Watcher): Co<Mishap | undefined> {
  const all = tasksOf(service, cluster);
  if (all.length === 0) return { is: 'notRunning', name: service };
  const serving = (): number =>
    tasksOf(service, cluster).filter(({ container }) => (container.health?.status ?? 'healthy') === 'healthy').length;
  const wanted = serving();
  for (const task of all.slice(0, mostTasks)) {
    const isContained = hasRoom(task, tasksOf(service, cluster));
    yield* growUntilKilled(task, watcher);
    const mishap = { name: nameOf(task), host: task.machine.host.name };
    if (!isContained) return { is: 'outOfMemory', ...mishap };
    let waited = 0;
    do yield* watcher.wait(lookEvery);
    while (serving() < wanted && (waited += lookEvery) < patience);
    if (serving() < wanted) return { is: 'notReplaced', ...mishap };
  }
  return undefined;
}
