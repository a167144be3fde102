import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync, existsSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { cgroupsNamed } from '../../conformance/recorder/cgroups.ts';
import { Interrupted, withRun } from '../../conformance/recorder/run.ts';

let folder: string;
let runs: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'run-test-'));
  runs = join(folder, 'runs');
});
afterEach(() => rmSync(folder, { recursive: true }));

test('a run is removed after its work, and after an error', async () => {
  expect(await withRun(runs, (run) => existsSync(run.folder))).toBe(true);
  await expect(withRun(runs, () => Promise.reject(new Error('broken')))).rejects.toThrow('broken');
  expect(readdirSync(runs)).toEqual([]);
});

test('a signal aborts the work, and is reported after the clean-up', async () => {
  const before = process.listeners('SIGTERM');
  const work = withRun(runs, ({ signal }) => {
    process.listeners('SIGTERM').at(-1)!('SIGTERM');
    expect(signal.aborted).toBe(true);
  });
  await expect(work).rejects.toEqual(new Interrupted('SIGTERM'));
  expect(readdirSync(runs)).toEqual([]);
  expect(process.listeners('SIGTERM')).toEqual(before);
});

test('runs at the same time have their own folders, and leave each other alone', async () => {
  await withRun(runs, async (first) => {
    await withRun(runs, (second) => expect(second.folder).not.toBe(first.folder));
    expect(existsSync(first.folder)).toBe(true);
  });
});

test('a killed run is removed with its cgroups, even if its process ID is in use again', async () => {
  const [killed, cgroup] = [join(runs, `${process.pid}-0-abc`), join(folder, 'cgroup')];
  for (const path of [killed, join(cgroup, 'host/docker')]) mkdirSync(path, { recursive: true });
  writeFileSync(join(killed, 'cgroups.json'), JSON.stringify([{ mount: folder, path: cgroup }]));
  await withRun(runs, () => undefined);
  expect([existsSync(killed), existsSync(cgroup)]).toEqual([false, false]);
});

test("cgroups of version 1 lie below the caller's, and those of version 2 at the top", () => {
  const mounts = [
    'tmpfs /sys/fs/cgroup tmpfs rw 0 0',
    'cgroup /sys/fs/cgroup/cpu,cpuacct cgroup rw,cpu,cpuacct 0 0',
    'cgroup /sys/fs/cgroup/systemd cgroup rw,name=systemd 0 0',
    'cgroup2 /sys/fs/cgroup/unified cgroup2 rw 0 0',
  ];
  const memberships = ['2:name=systemd:/', '1:cpu,cpuacct:/batch', '0::/user.slice'];
  expect(cgroupsNamed('lab', mounts.join('\n'), memberships.join('\n')).map(({ path }) => path)).toEqual([
    '/sys/fs/cgroup/cpu,cpuacct/batch/lab',
    '/sys/fs/cgroup/systemd/lab',
    '/sys/fs/cgroup/unified/lab',
  ]);
});
