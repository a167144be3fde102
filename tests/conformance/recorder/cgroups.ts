import * as fs from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

/** A cgroup in one hierarchy. Version 1 has a hierarchy for each controller, and version 2 has one in all. */
export interface Cgroup {
  /** Where the hierarchy is mounted. */
  mount: string;
  path: string;
}

/**
 * The cgroups called `name` that a recording uses. In version 1 they lie below the caller's, whose limits then apply.
 * Version 2 doesn't allow that below a cgroup with processes, so there it lies at the top.
 */
export function cgroupsNamed(
  name: string,
  mounts = fs.readFileSync('/proc/self/mounts', 'utf8'),
  memberships = fs.readFileSync('/proc/self/cgroup', 'utf8'),
): Cgroup[] {
  const own = memberships.split('\n').map((line) => /^\d+:([^:,]+)[^:]*:(.*)$/.exec(line));
  return mounts.split('\n').flatMap((line) => {
    const [, mount = '', type = '', options = ''] = line.split(' ');
    if (!type.startsWith('cgroup') || !mount.startsWith('/sys/fs/cgroup')) return [];
    const parent = type === 'cgroup' ? own.find((entry) => entry && options.split(',').includes(entry[1]!))?.[2] : '/';
    return { mount, path: join(mount, parent ?? '/', name) };
  });
}

export function createCgroup(path: string): void {
  const parent = join(path, '..');
  const inherit = (from: string, to: string, change = (text: string) => text): void =>
    fs.writeFileSync(to, change(fs.readFileSync(from, 'utf8')));
  fs.mkdirSync(path);
  if (fs.existsSync(join(parent, 'cgroup.controllers'))) {
    const enable = (names: string): string => names.replace(/\w+/g, '+$&');
    inherit(join(parent, 'cgroup.controllers'), join(parent, 'cgroup.subtree_control'), enable);
  } else if (fs.existsSync(join(path, 'cpuset.cpus'))) {
    // A new cpuset is empty, and accepts no process.
    for (const file of ['cpuset.cpus', 'cpuset.mems']) inherit(join(parent, file), join(path, file));
  }
}

/** Removes cgroups and everything below them, as soon as their processes, which must have been killed, are gone. */
export async function removeCgroups(cgroups: readonly Cgroup[]): Promise<void> {
  const deadline = Date.now() + 60_000;
  for (;;) {
    const busy = cgroups.filter(({ path }) => !tryRemove(path));
    if (busy.length === 0) return;
    if (Date.now() > deadline) throw new Error(`The cgroup ${busy[0]!.path} still has processes.`);
    await sleep(20);
  }
}

function tryRemove(path: string): boolean {
  try {
    // In version 1, the processes of a paused container don't die until they are thawed.
    if (fs.existsSync(join(path, 'freezer.state'))) fs.writeFileSync(join(path, 'freezer.state'), 'THAWED');
    for (const entry of fs.readdirSync(path, { withFileTypes: true }))
      if (entry.isDirectory()) tryRemove(join(path, entry.name));
    fs.rmdirSync(path);
    return true;
  } catch {
    return !fs.existsSync(path);
  }
}
