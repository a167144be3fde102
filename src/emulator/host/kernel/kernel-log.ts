import type { Host, Process } from '../types.ts';
import { commandName } from '../process/usage.ts';

/** A few of the lines that Linux logs while it boots. */
export function logBoot({ journal, kernelRelease, cpus }: Host): void {
  journal.kernel(
    `Linux version ${kernelRelease} (debian-kernel@lists.debian.org) #1 SMP PREEMPT_DYNAMIC Debian`,
    'notice',
  );
  journal.kernel(`Command line: BOOT_IMAGE=/boot/vmlinuz-${kernelRelease} root=/dev/sda1 ro quiet`);
  journal.kernel(`smp: Brought up 1 node, ${cpus} CPU${cpus > 1 ? 's' : ''}`);
  journal.kernel('EXT4-fs (sda1): mounted filesystem with ordered data mode. Quota mode: none.');
}

/**
 * The OOM killer's report, without its stack trace and tables. The lines are those of a real container that exceeded its
 * limit, with the cgroup names of the systemd driver.
 */
export function logOutOfMemory(process: Process): void {
  const { host, space, hostPid, user } = process;
  const name = commandName(process);
  const size = Math.floor((space.memory ?? host.memory) / 1024);
  const scope = space.id ? `docker-${space.id}.scope` : '/';
  const group = space.id ? `/system.slice/${scope}` : '/user.slice';
  const [constraint, where, title] = space.memory
    ? ['MEMCG', `oom_memcg=${group}`, 'Memory cgroup out of memory']
    : ['NONE', 'global_oom', 'Out of memory'];
  const { journal } = host;
  journal.kernel(`${name} invoked oom-killer: gfp_mask=0xcc0(GFP_KERNEL), order=0, oom_score_adj=0`, 'warning');
  journal.kernel(
    `oom-kill:constraint=CONSTRAINT_${constraint},nodemask=(null),cpuset=${scope},mems_allowed=0,${where},task_memcg=${group},task=${name},pid=${hostPid},uid=${user.uid}`,
  );
  journal.kernel(
    `${title}: Killed process ${hostPid} (${name}) total-vm:${size + 10_468}kB, anon-rss:${size - 336}kB, file-rss:1520kB, shmem-rss:0kB, UID:${user.uid} pgtables:${48 + (size >> 9)}kB oom_score_adj:0`,
    'err',
  );
}
