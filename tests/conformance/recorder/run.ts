import * as fs from 'node:fs';
import { join } from 'node:path';
import { cgroupsNamed, removeCgroups, type Cgroup } from './cgroups.ts';
import { startTimeOf } from './processes.ts';

/*
 * The namespaces of a recording have no names, so they vanish with its processes, and its mounts with them. Only a
 * folder and some cgroups outlive the processes. This module removes those.
 */

export interface Run {
  folder: string;
  /** Reserved for this run, but not created yet. */
  cgroups: Cgroup[];
  /** Aborts when the user ends the program. */
  signal: AbortSignal;
}

export class Interrupted extends Error {
  readonly signal: NodeJS.Signals;

  constructor(signal: NodeJS.Signals) {
    super(`Interrupted by ${signal}.`);
    this.signal = signal;
  }
}

const endingSignals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
const cgroupList = 'cgroups.json';

/** Does some work in a new run, and cleans up however it ends. First removes what killed runs have left behind. */
export async function withRun<T>(runs: string, work: (run: Run) => T | Promise<T>): Promise<T> {
  const controller = new AbortController();
  const interrupt = (signal: NodeJS.Signals): void => controller.abort(new Interrupted(signal));
  fs.mkdirSync(runs, { recursive: true, mode: 0o700 });
  await removeLeftovers(runs);
  for (const signal of endingSignals) process.on(signal, interrupt);
  const folder = fs.mkdtempSync(join(runs, `${process.pid}-${startTimeOf(process.pid)!}-`));
  try {
    const cgroups = cgroupsNamed(`swarmbox-${folder.slice(runs.length + 1)}`);
    fs.writeFileSync(join(folder, `${cgroupList}.new`), JSON.stringify(cgroups));
    fs.renameSync(join(folder, `${cgroupList}.new`), join(folder, cgroupList));
    return await work({ folder, cgroups, signal: controller.signal });
  } finally {
    await remove(folder);
    for (const signal of endingSignals) process.off(signal, interrupt);
    controller.signal.throwIfAborted();
  }
}

/** Removes the runs whose process has ended. */
export async function removeLeftovers(runs: string): Promise<void> {
  for (const name of fs.existsSync(runs) ? fs.readdirSync(runs) : []) {
    const [, pid, startTime] = /^(\d+)-(\d+)-\w+$/.exec(name) ?? [];
    if (pid !== undefined && startTimeOf(Number(pid)) !== startTime) await remove(join(runs, name));
  }
}

async function remove(folder: string): Promise<void> {
  // The list is missing if the run was killed at once, or if another process is removing it too.
  const list = await fs.promises.readFile(join(folder, cgroupList), 'utf8').catch(() => '[]');
  await removeCgroups(JSON.parse(list) as Cgroup[]);
  await fs.promises.rm(folder, { recursive: true, force: true, maxRetries: 10 });
}
