import { describe, expect, it } from 'vitest';
import { second } from '../../../src/emulator/sim/index.ts';
import { outdatedCheck } from '../../../src/emulator/swarm/index.ts';
import { advanceTo, createLab, headerOf, runCommand, topologyOf } from '../../../src/lab/index.ts';
import { KEPT } from '../../../src/lab/view/requests.ts';

/* Answers and parts of the view are reused while nothing changes. Each test reads one, changes its source, and reads again. */

function swarmOf(managers: number) {
  const lab = createLab(headerOf(topologyOf({ nodes: managers, managers, swarm: true }), 'reads'));
  const sh = async (line: string, host = 'swarm-manager'): Promise<string> =>
    (await runCommand(lab, host, line)).stdout.trim();
  return { lab, sh };
}

describe('the API', () => {
  it('answers with the latest version of a service, its task and a node', async () => {
    const { sh } = swarmOf(1);
    const read = `docker service inspect -f '{{.Spec.Labels.a}}' web; docker node inspect -f '{{.Spec.Availability}}' self
      docker service ps --format '{{.DesiredState}}' web | tail -1`;
    await sh('docker service create --name web --label a=1 nginx');
    expect(await sh(read)).toBe('1\nactive\nRunning');
    await sh(
      'docker service update -d --label-add a=2 web; docker node update --availability drain swarm-manager; sleep 5',
    );
    expect(await sh(read)).toBe('2\ndrain\nShutdown');
  });

  it("follows a manager's reachability, which isn't in the store", async () => {
    const { lab, sh } = swarmOf(3);
    const read = "docker node inspect -f '{{.ManagerStatus.Reachability}} {{.Version.Index}}' swarm-manager3";
    await sh('sleep 10');
    const before = await sh(read);
    lab.cluster.machines.get('swarm-manager3')!.host.powerOff();
    await sh('sleep 8');
    expect(before).toMatch(/^reachable/);
    expect(await sh(read)).toBe(`un${before}`);
  });

  it('compares a task again with a changed service or node', async () => {
    const { lab, sh } = swarmOf(1);
    const { store } = lab.cluster.machines.get('swarm-manager')!.engine.member.internals.disk!.manager!;
    await sh('docker service create --name web nginx');
    const [service, task, node] = [store.all('service')[0]!, store.all('task')[0]!, store.all('node')[0]!];
    const TaskTemplate = { ...service.spec.TaskTemplate, Placement: { Constraints: ['node.labels.a==1'] } };
    const constrained = { ...service, specVersion: -1, spec: { ...service.spec, TaskTemplate } };
    const isOutdated = outdatedCheck();
    expect(isOutdated(service, task, node)).toBe(false);
    expect(isOutdated(constrained, task, node)).toBe(true);
    expect(isOutdated(constrained, task, { ...node, spec: { ...node.spec, Labels: { a: '1' } } })).toBe(false);
  });
});

describe('the view', () => {
  it("follows a host's networks and volumes", async () => {
    const { lab, sh } = swarmOf(1);
    const names = (): string[] => {
      const { networks, volumes } = lab.view().hosts['swarm-manager']!;
      return [...networks.map(({ name }) => name), ...volumes].filter((name) => name.startsWith('my'));
    };
    expect(names()).toEqual([]);
    await sh('docker network create mynet; docker volume create mydata');
    expect(names()).toEqual(['mynet', 'mydata']);
    await sh('docker network rm mynet; docker volume rm mydata');
    expect(names()).toEqual([]);
  });

  it('follows the swarm to its next leader', async () => {
    const { lab, sh } = swarmOf(3);
    await sh('sleep 10');
    const { leader } = lab.view().swarm!;
    lab.cluster.machines.get('swarm-manager')!.host.powerOff();
    await advanceTo(lab, lab.now + 60 * second);
    expect([leader, undefined]).not.toContain(lab.view().swarm!.leader);
  });

  it('adds requests to a new list, and drops old ones in a block', async () => {
    const { lab, sh } = swarmOf(1);
    await sh(`for i in $(seq ${KEPT.most}); do curl -s localhost:81; done`);
    const { requests } = lab.view();
    await sh('curl -s localhost:81');
    expect([requests.length, lab.view().requests.length]).toEqual([KEPT.most, KEPT.least]);
    expect(lab.view().requests.at(-1)!.id).toBe(KEPT.most);
  });
});

it('reads /etc/hosts and /etc/passwd again after they were edited', async () => {
  const { sh } = swarmOf(1);
  const read = 'ping -c1 db | grep -o "^PING db ([0-9.]*)"; id -u joe';
  await sh("echo '127.0.0.2 db' >>/etc/hosts; echo joe:x:7:7::/:/bin/sh >>/etc/passwd");
  expect(await sh(read)).toBe('PING db (127.0.0.2)\n7');
  await sh('sed -i s/127.0.0.2/127.0.0.3/ /etc/hosts; sed -i s/joe:x:7/joe:x:8/ /etc/passwd');
  expect(await sh(read)).toBe('PING db (127.0.0.3)\n8');
});
