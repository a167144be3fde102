import { readFileSync } from 'node:fs';

/** Reads a file of /proc/PID. It is empty if the process has ended. */
function readProc(pid: number, file: string): string {
  try {
    return readFileSync(`/proc/${pid}/${file}`, 'utf8');
  } catch {
    return '';
  }
}

/** When a running process started, in ticks since boot. This tells it from a later process with the same ID. */
export function startTimeOf(pid: number): string | undefined {
  const stat = readProc(pid, 'stat');
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  return fields[0] === 'Z' ? undefined : fields[19];
}

export function firstChildOf(pid: number | undefined): number | undefined {
  if (pid === undefined) return undefined;
  return parseInt(readProc(pid, `task/${pid}/children`)) || undefined;
}

/** Sends a signal to a process, or with a negative ID to a process group, unless it has ended already. */
export function signalIfRunning(pid: number, signal: NodeJS.Signals): void {
  try {
    process.kill(pid, signal);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error;
  }
}
