import { spawnSync } from 'node:child_process';
import { resolve } from 'node:path';
import { PerformanceObserver } from 'node:perf_hooks';
import { setImmediate } from 'node:timers/promises';

/** CPU time of this thread in milliseconds: other programs on the machine hardly affect it. */
export const busy = (): number => {
  const { user, system } = process.threadCpuUsage();
  return (user + system) / 1000;
};

/** The same for the whole process, where other threads compile code and collect garbage. */
export const busyInAllThreads = (): number => {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
};

/** The cost of some work. */
export interface Cost {
  /** CPU time of this thread in milliseconds, garbage collection included. */
  readonly busy: number;
  /** Real milliseconds of garbage collection. */
  readonly garbage: number;
  /** Highest `heapUsed` between two slices of the work, in bytes. */
  readonly heap: number;
}

/** Measures work. Node reports garbage collections on the event loop, so the work must be done in slices. */
export class Meter {
  #garbage = 0;
  #heap = 0;

  constructor() {
    const observer = new PerformanceObserver((list) => {
      for (const entry of list.getEntries()) this.#garbage += entry.duration;
    });
    observer.observe({ entryTypes: ['gc'] });
  }

  /** Runs `slice` until it returns true. */
  async measure(slice: () => boolean): Promise<Cost> {
    await setImmediate();
    [this.#garbage, this.#heap] = [0, 0];
    const began = busy();
    for (let last = false; !last;) {
      last = slice();
      this.#heap = Math.max(this.#heap, process.memoryUsage().heapUsed);
      await setImmediate();
    }
    const took = busy() - began;
    for (let turn = 0; turn < 3; turn++) await setImmediate(); // Node reports the last collections with a delay
    return { busy: took, garbage: this.#garbage, heap: this.#heap };
  }
}

export function median(values: readonly number[]): number {
  const sorted = [...values].sort((a, b) => a - b);
  const middle = sorted.length >> 1;
  return sorted.length % 2 === 1
    ? (sorted[middle] as number)
    : ((sorted[middle - 1] as number) + (sorted[middle] as number)) / 2;
}

const reportCpu = `data:text/javascript,${encodeURIComponent(`
  import { isMainThread } from 'node:worker_threads';
  if (isMainThread) process.on('exit', () => console.error('cpu', JSON.stringify(process.cpuUsage())));`)}`;

/**
 * Runs the `swarmbox` command of a checkout, and returns the CPU time of all its threads in milliseconds.
 *
 * @param statuses the exit statuses that count as success
 */
export function busyInCommand(args: readonly string[], { checkout = '.', cwd = '.', statuses = [0] } = {}): number {
  const command = ['--import', reportCpu, resolve(checkout, 'src/bin/swarmbox.ts'), ...args];
  const { stdout, stderr, status } = spawnSync(process.execPath, command, {
    cwd,
    encoding: 'utf8',
    maxBuffer: 2 ** 26,
  });
  const usage = /^cpu (.*)$/m.exec(stderr)?.[1];
  if (usage === undefined || !statuses.includes(status ?? -1))
    throw new Error(`swarmbox ${args[0]} failed:\n${stdout.slice(-2000)}${stderr}`);
  const { user, system } = JSON.parse(usage) as NodeJS.CpuUsage;
  return (user + system) / 1000;
}
