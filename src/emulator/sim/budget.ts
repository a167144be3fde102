import type { Micros } from './time.ts';

/*
 * The limits that keep a command from taking its lab down. They count work, never real time, so a script meets them at the
 * same point on every machine. docs/reference/emulator/limits.md describes them for users.
 */

export const limits = {
  /** Steps of one coroutine at one instant, which take a second or two. An endless loop takes virtual time, and is legal. */
  steps: 5_000_000,
  /** Characters of one text or file. */
  characters: 2 ** 24,
  /** Items of one list. */
  items: 2 ** 20,
  /** Bytes that one process keeps, whatever the memory of its host. */
  memory: 2 ** 26,
  /** Bytes that programs write to one file system. */
  disk: 2 ** 27,
  /** Files and folders that programs can bring one file system to. */
  files: 30_000,
  /** Levels of folders in folders. */
  levels: 200,
  /** Processes that one command line or container has at a time. */
  processes: 1024,
  /** Requests that a load test has under way at a time. This is also the limit of the real `ab`. */
  requests: 20_000,
  /** Ports that one service or container publishes. Media servers ask for ranges of ten thousand. */
  ports: 12_000,
  /** Tasks of one service. A lab may have a lower limit for all services together: see `Budget.maxTasks`. */
  tasks: 100_000,
} as const;

export const mebibytes = (bytes: number): string => `${bytes / 2 ** 20} MiB`;

const reasons = {
  steps: 'it computes too much at once',
  characters: `it needs a text of more than ${mebibytes(limits.characters)}`,
  items: `it needs a list of more than ${limits.items} items`,
  memory: `it needs more than ${mebibytes(limits.memory)} of memory`,
  processes: 'it starts too many processes',
  requests: `it sends more than ${limits.requests} requests at a time`,
  depth: 'it nests too deeply',
} as const;

/** Ends the command that has passed a limit. Its message is the one line that the command prints. */
export class OverLimit extends Error {
  /** Whether the command wanted more memory, rather than more time or processes. */
  readonly isAboutMemory: boolean;

  constructor(limit: keyof typeof reasons) {
    super(`stopped by Swarmbox, as ${reasons[limit]}`);
    this.isAboutMemory = limit === 'characters' || limit === 'items' || limit === 'memory';
  }
}

/** Returns the length of a text that is about to be made. Throws OverLimit if it's too long. */
export function textLength(length: number): number {
  if (length > limits.characters) throw new OverLimit('characters');
  return length;
}

/** Returns the length of a list that is about to be made. Throws OverLimit if it's too long. */
export function listLength(length: number): number {
  if (length > limits.items) throw new OverLimit('items');
  return length;
}

/** Throws OverLimit if one piece of work would take too many steps. For code that has no clock, such as an operator. */
export function checkSteps(steps: number): void {
  if (steps > limits.steps) throw new OverLimit('steps');
}

/** Returns a text or a list. Throws OverLimit if it's too long. */
export function bounded<T extends string | readonly unknown[]>(value: T): T {
  (typeof value === 'string' ? textLength : listLength)(value.length);
  return value;
}

/** The steps that one coroutine has taken at its latest instant. */
export interface Account {
  instant: Micros;
  steps: number;
}

/** Counts the work of a lab's coroutines. */
export class Budget {
  /** The most tasks that the services of a swarm may ask for, and the most other containers, or volumes, of a host. */
  readonly maxTasks: number;
  /** That of the running coroutine. Other code, such as the view's, isn't counted, so looking can't change a replay. */
  account: Account | undefined;

  constructor(maxTasks = Infinity) {
    this.maxTasks = maxTasks;
  }

  /** The most ports of a service or container. A page draws those too. */
  get maxPorts(): number {
    return Math.min(limits.ports, this.maxTasks);
  }

  /** Counts work that takes no virtual time, at about a step for 0.2 real microseconds. Throws OverLimit after too much. */
  spend(steps = 1): void {
    const { account } = this;
    if (!account || (account.steps += steps) <= limits.steps) return;
    // The coroutine needs a few steps to report the error.
    account.steps = 0;
    throw new OverLimit('steps');
  }
}
