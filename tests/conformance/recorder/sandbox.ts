import { spawn } from 'node:child_process';
import { once } from 'node:events';
import * as fs from 'node:fs';
import { join } from 'node:path';
import { removeCgroups } from './cgroups.ts';
import { defaultPath } from './image.ts';
import { enginePrograms } from './install.ts';
import { quote } from './lab/command.ts';
import type { Job, JobResult, Task } from './lab/job.ts';
import { firstChildOf, signalIfRunning } from './processes.ts';
import { clientPath, findClient } from './requirements.ts';
import type { Run } from './run.ts';
import type { RecordedStep } from './transcript.ts';

/*
 * Runs lab/main.ts in new namespaces. Their network has no link to the machine's, their mounts are private, and the
 * kernel kills everything in them when this process ends, even by SIGKILL.
 */

const labFolder = join(import.meta.dirname, 'lab');
const isolation = [
  ...['--pdeathsig', 'KILL', 'unshare', '--net', '--mount', '--uts', '--ipc'],
  ...['--pid', '--fork', '--kill-child', '--mount-proc'],
];
const overlayUsr = 'mount -t overlay -o "ro,lowerdir=$0" overlay /usr && exec "$@"';

export interface SandboxOptions {
  engine: string;
  ownEngine?: string | undefined;
  /** The folder of the image set. */
  images: string;
  task: Task;
  /** Whether to run the lab in User-mode Linux. */
  uml: boolean;
  /** The program that the hosts' clients get as `docker compose`. */
  compose?: string | undefined;
  /** Gets each step of a scenario soon after it has ended. */
  onStep?: (step: RecordedStep) => void;
}

/** Carries out a task in a lab of its own, and returns when no process of that lab is left. */
export async function runInSandbox(run: Run, options: SandboxOptions): Promise<JobResult> {
  const { engine, images, task, uml } = options;
  run.signal.throwIfAborted();
  const folder = fs.mkdtempSync(join(run.folder, 'lab-'));
  const job: Job = { engine, images, task, ...(uml ? { disks: '/run/lab' } : { disks: folder, cgroups: run.cgroups }) };
  fs.writeFileSync(join(folder, 'job.json'), JSON.stringify(job));
  const layers = [programLayer(join(folder, 'usr'), options), join(engine, 'usr'), '/usr'];
  const lab = [process.execPath, join(labFolder, 'main.ts'), folder];
  // Node doesn't reap orphans, and a host can't be switched off while one of its processes is a zombie.
  const init = ['docker-init', '--', ...(uml ? inUml(lab, folder) : lab)];
  const argv = [...isolation, 'sh', '-c', overlayUsr, layers.join(':'), ...init];

  const log = fs.openSync(join(folder, 'log'), 'w');
  const env = { PATH: defaultPath.slice('PATH='.length) };
  const child = spawn('setpriv', argv, { detached: true, env, stdio: ['ignore', log, log] });
  fs.closeSync(log);
  const stopFollowing = options.onStep && followSteps(join(folder, 'steps.jsonl'), options.onStep);
  try {
    await once(child, 'exit', { signal: run.signal });
  } finally {
    stopFollowing?.();
    const running = child.pid !== undefined && child.exitCode === null && child.signalCode === null;
    const exited = running ? once(child, 'exit') : undefined;
    // unshare exits only when every process below its child is gone.
    if (running) signalIfRunning(firstChildOf(child.pid) ?? child.pid, 'SIGKILL');
    await Promise.all([removeCgroups(run.cgroups), exited]);
  }

  const result = join(folder, 'result.json');
  if (fs.existsSync(result)) return JSON.parse(fs.readFileSync(result, 'utf8')) as JobResult;
  return { error: `The lab ended unexpectedly:\n${fs.readFileSync(join(folder, 'log'), 'utf8').slice(-3000)}` };
}

/** Reports the steps that the lab appends to a file. The returned function reports the rest, and stops. */
function followSteps(file: string, onStep: (step: RecordedStep) => void): () => void {
  let reported = 0;
  const report = (): void => {
    const lines = fs.existsSync(file) ? fs.readFileSync(file, 'utf8').split('\n').slice(0, -1) : [];
    for (const line of lines.slice(reported)) onStep(JSON.parse(line) as RecordedStep);
    reported = lines.length;
  };
  const timer = setInterval(report, 500);
  return () => {
    clearInterval(timer);
    report();
  };
}

/** The programs that depend on the machine, the kernel, the scenario or the choice of an engine. */
function programLayer(usr: string, { ownEngine, uml, compose }: SandboxOptions): string {
  for (const name of ['bin', 'sbin']) fs.mkdirSync(join(usr, name), { recursive: true });
  fs.copyFileSync(findClient(clientPath(ownEngine))!, join(usr, 'bin/docker'));
  if (compose) fs.cpSync(compose, join(usr, 'libexec/docker/cli-plugins/docker-compose'));
  for (const name of ownEngine === undefined ? [] : Object.keys(enginePrograms)) {
    const program = join(ownEngine!, name);
    if (fs.existsSync(program)) fs.copyFileSync(program, join(usr, 'bin', name));
  }
  // Debian's User-mode Linux has no nftables.
  const xtables = uml ? 'xtables-legacy-multi' : 'xtables-nft-multi';
  for (const name of ['iptables', 'ip6tables'])
    for (const suffix of ['', '-save', '-restore']) fs.symlinkSync(xtables, join(usr, 'sbin', name + suffix));
  if (uml) {
    fs.mkdirSync(join(usr, 'lib'));
    fs.symlinkSync('uml/modules', join(usr, 'lib/modules'));
  }
  return usr;
}

/** The command that boots User-mode Linux on the sandbox's files, read-only, and runs `argv` in it. */
function inUml(argv: readonly string[], folder: string): string[] {
  const command = [join(labFolder, 'uml-init.sh'), folder, ...argv].map(quote).join(' ');
  const init = join(folder, 'init');
  fs.writeFileSync(init, `#!/bin/sh\nexec /bin/bash ${command}\n`, { mode: 0o755 });
  const kernel = ['mem=8G', 'rootfstype=hostfs', 'rootflags=/', 'ro', `init=${init}`, `uml_dir=${folder}`];
  // Each system call switches between a process and the kernel. That is much faster on one processor than across two.
  const uml = ['taskset', '--cpu-list', lastProcessor(), 'linux.uml'];
  return [...uml, ...kernel, 'con=null', 'con0=null,fd:1', 'quiet'];
}

/** The last of the processors that this process may use. */
const lastProcessor = (): string =>
  /^Cpus_allowed_list:.*\b(\d+)$/m.exec(fs.readFileSync('/proc/self/status', 'utf8'))![1]!;
