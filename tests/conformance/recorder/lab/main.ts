import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { networkInterfaces } from 'node:os';
import { join } from 'node:path';
import type { Job, JobResult } from './job.ts';
import { Lab } from './lab.ts';
import { perform } from './perform.ts';
import { system } from './system.ts';

/*
 * The program inside the sandbox: reads job.json from the given folder, and writes result.json there. Meanwhile,
 * steps.jsonl shows how far a recording has come.
 */

if (Object.keys(networkInterfaces()).length > 0) throw new Error('The lab runs only in the sandbox of npm run record.');

const folder = process.argv[2]!;
const result = await carryOut(JSON.parse(readFileSync(join(folder, 'job.json'), 'utf8')) as Job).catch(
  (error: unknown): JobResult => ({ error: (error as Error).message }),
);
writeFileSync(join(folder, 'result.json'), JSON.stringify(result));
// This ends the sandbox, and all hosts with it.
process.exit(0);

async function carryOut(job: Job): Promise<JobResult> {
  const { task } = job;
  if ('scenario' in task) {
    const report = (step: object): void => appendFileSync(join(folder, 'steps.jsonl'), `${JSON.stringify(step)}\n`);
    return { transcript: await perform(task.scenario, await Lab.start(job, task.scenario.nodes), report) };
  }

  const lab = await Lab.start(job, [{ host: 'preload', addr: '192.168.99.2' }]);
  const host = lab.host('preload');
  for (const image of task.preload) await host.output(`docker pull -q ${image}`);
  const usesContainerd = (await host.output("docker info -f '{{.Driver}}'")) === 'overlayfs';
  await host.stopEngine();
  await host.output('systemctl stop containerd');
  const onDisk = (path: string): string => join(host.disk, 'var/lib', path);
  if (usesContainerd) await system('mv', onDisk('containerd'), job.images);
  else await system('mv', onDisk('docker/image'), onDisk('docker/overlay2'), join(job.images, 'docker'));
  return {};
}
