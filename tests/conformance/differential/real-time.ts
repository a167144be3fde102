import { execute } from '../../../src/lab/run/exec.ts';
import type { Lab, Pace } from '../../../src/lab/index.ts';

/** Runs a command line on a host of a lab that runs in real time. It is killed after a minute. */
export function runInRealTime(
  lab: Lab,
  pace: Pace,
  hostName: string,
  line: string,
): Promise<{ stdout: string; stderr: string; exit: number }> {
  const host = lab.cluster.machines.get(hostName)?.host;
  if (!host) throw new Error(`no host ${hostName}`);
  return new Promise((done) => {
    const execution = execute(host, line, {
      onExit: (stdout, stderr, exit) => {
        clearTimeout(limit);
        done({ stdout, stderr, exit });
      },
    });
    const limit = setTimeout(() => execution.signal('SIGKILL'), 60_000);
    pace.wake();
  });
}
