// @module-tag slow
import { beforeEach, describe, expect, it } from 'vitest';
import { createLab, headerOf, runCommand, type Lab } from '../../../src/lab/index.ts';
import { second } from '../../../src/emulator/sim/index.ts';

/* Runs the commands of the notes from which the course was developed, unchanged. */

const hosts = ['swarm-manager', 'swarm-worker1', 'swarm-worker2'];
let lab: Lab;

beforeEach(() => {
  const topology = hosts.map((name, i) => ({ name, address: `192.168.99.10${String(i + 1)}` }));
  lab = createLab(headerOf({ hosts: topology, swarm: hosts }, 'notes'));
});

async function on(host: string, line: string): Promise<string> {
  const { stdout, stderr } = await runCommand(lab, host, line);
  return stdout + stderr;
}
const typed = (line: string): Promise<string> => on('swarm-manager', line);
const rows = (table: string): string[] => table.trimEnd().split('\n').slice(1);
const nodesOf = async (service: string): Promise<string[]> =>
  (await typed(`docker service ps -f desired-state=running --format '{{.Node}}' ${service}`)).trim().split('\n').sort();
const wait = (seconds: number): Promise<string> => typed(`sleep ${String(seconds)}`);
/** Repeats a line until its output matches; returns the seconds that this took. */
async function until(line: string, answer: RegExp, limit = 120): Promise<number> {
  const start = lab.now;
  while (!answer.test(await typed(line))) {
    if (lab.now - start > limit * second) throw new Error(`${line} never answered ${String(answer)}`);
    await wait(0.2);
  }
  return (lab.now - start) / second;
}

describe('a node fails', () => {
  it('is Down after 10 to 16 seconds; its tasks move and do not come back; scaling down and up spreads them', async () => {
    await typed('docker service create --name myweb --replicas 4 -p 80:80 nginx');
    await on('swarm-worker1', 'service docker stop');
    expect(rows(await typed('docker node ls')).find((row) => row.includes('swarm-worker1'))).toContain('Ready');
    const down = await until('docker node ls', /swarm-worker1 +Down +Active/);
    expect(down).toBeLessThan(16);
    await until(`docker service ps -f desired-state=running --format '{{.CurrentState}}' myweb`, /^(Running.*\n){4}$/);
    expect(await nodesOf('myweb')).not.toContain('swarm-worker1');
    const moved = (await nodesOf('myweb')).length;
    expect(moved).toBe(4);
    // A dead node's task keeps its last reported state.
    expect(await typed('docker service ls')).toMatch(/ [56]\/4 /);

    await on('swarm-worker1', 'service docker start');
    await until('docker node ls', /swarm-worker1 +Ready +Active/);
    await wait(20);
    expect(await nodesOf('myweb')).not.toContain('swarm-worker1');
    expect(await typed('docker service ls')).toContain(' 4/4 ');

    expect(await typed('docker service scale myweb=1')).toMatch(/^myweb scaled to 1\n/);
    expect(await typed('docker service scale myweb=4')).toMatch(/^myweb scaled to 4\n/);
    const counts = hosts.map((host) => nodesOf('myweb').then((nodes) => nodes.filter((node) => node === host).length));
    expect((await Promise.all(counts)).sort()).toEqual([1, 1, 2]);
  });
});

describe('rolling updates', () => {
  it('keep the old tasks in the history, and their containers on the nodes', async () => {
    await typed('docker service create --name myweb2 --replicas 3 nginx:1.10');
    const updated = await typed('docker service update --image nginx:1.11 myweb2');
    expect(updated).toMatch(/^myweb2\noverall progress: 0 out of 3 tasks\n/);
    expect(updated).toMatch(/\nverify: Service myweb2 converged\n$/);
    const table = rows(await typed('docker service ps myweb2'));
    expect(table.length).toBe(6);
    for (const slot of [1, 2, 3]) {
      const at = table.findIndex((row) => row.includes(` myweb2.${String(slot)} `));
      expect(table[at]).toMatch(/ nginx:1\.11 +swarm-\w+ +Running +Running /);
      expect(table[at + 1]).toMatch(
        new RegExp(` \\\\_ myweb2\\.${String(slot)} +nginx:1\\.10 +swarm-\\w+ +Shutdown +Shutdown `),
      );
    }
    expect(rows(await typed('docker ps -a')).length).toBe(2);

    const pretty = await typed('docker service inspect --pretty myweb2');
    expect(pretty).toMatch(
      /UpdateStatus:\n State:\t\tcompleted\n Started:\t.+ ago\n Completed:\t.+ ago\n Message:\tupdate completed\n/,
    );
    expect(pretty).toContain(
      'UpdateConfig:\n Parallelism:\t1\n On failure:\tpause\n Monitoring Period: 5s\n Max failure ratio: 0\n Update order:      stop-first\n',
    );
    const [inspected] = JSON.parse(await typed('docker inspect --type service myweb2')) as {
      Spec: { Name: string; TaskTemplate: { ContainerSpec: { Image: string } } };
      PreviousSpec: { TaskTemplate: { ContainerSpec: { Image: string } } };
      UpdateStatus: { State: string };
    }[];
    expect(inspected?.Spec.Name).toBe('myweb2');
    expect(inspected?.Spec.TaskTemplate.ContainerSpec.Image).toMatch(/^nginx:1\.11@sha256:/);
    expect(inspected?.PreviousSpec.TaskTemplate.ContainerSpec.Image).toMatch(/^nginx:1\.10@sha256:/);
    expect(inspected?.UpdateStatus.State).toBe('completed');

    await typed('docker service update --update-failure-action continue myweb2');
    expect(await typed('docker service inspect --pretty myweb2')).toContain(' On failure:\tcontinue\n');
    // Each rollback undoes the last change of the spec: the first that of the policy, the second the rollback itself.
    const back = await typed('docker service rollback myweb2');
    // No task is replaced, so the rollback may be over before the client's first poll.
    expect(back).toMatch(
      /^myweb2\n(rollback: manually requested rollback\n)?overall progress: rolling back update: 0 out of 3/,
    );
    expect(await typed('docker service inspect --pretty myweb2')).toContain(' On failure:\tpause\n');
    await typed('docker service rollback myweb2');
    expect(await typed('docker service inspect --pretty myweb2')).toContain(' On failure:\tcontinue\n');
  });

  it('update two tasks at a time and wait 10 seconds, if configured', async () => {
    await typed(
      'docker service create --replicas 4 --name myweb3 --update-delay 10s --update-parallelism 2 nginx:1.10',
    );
    const pretty = await typed('docker service inspect --pretty myweb3');
    expect(pretty).toContain('UpdateConfig:\n Parallelism:\t2\n Delay:\t\t10s\n On failure:\tpause\n');
    await typed('docker service update -d --image nginx:1.11 myweb3');
    // Two batches with a delay of 10 s after each, then 11 s of monitoring.
    const took = await until(`docker service inspect -f '{{.UpdateStatus.State}}' myweb3`, /^completed$/m);
    expect(took).toBeGreaterThan(33);
    expect(took).toBeLessThan(37);
  });

  it('continue after failures if configured, and are undone by a rollback', async () => {
    await typed('docker service create --name myweb2 --replicas 3 --update-failure-action continue nginx:1.10');
    await typed('docker service update -d --image nginx:nosuchtag myweb2');
    await until(`docker service inspect -f '{{.UpdateStatus.State}}' myweb2`, /^completed$/m);
    expect(await typed('docker service ls')).toMatch(/ 0\/3 +nginx:nosuchtag/);
    await typed('docker service rollback myweb2');
    expect(await typed('docker service ls')).toMatch(/ 3\/3 +nginx:1\.10/);
    expect(await typed(`docker service inspect -f '{{.UpdateStatus.Message}}' myweb2`)).toBe('rollback completed\n');
  });
});
