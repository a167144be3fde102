import { expect, it } from 'vitest';
import { createLab, headerOf, runCommand, topologyOf } from '../../../../src/lab/index.ts';

/* The answers of a swarm to common commands, as in moby and SwarmKit 28.2.2. */

const host = 'swarm-manager';

/** Runs lines on the manager of a new swarm; returns the output of the last one. */
async function last(...lines: readonly string[]): Promise<string> {
  const lab = createLab(headerOf(topologyOf({ nodes: 2, managers: 1, swarm: true }), 'answers'));
  let output = '';
  for (const line of lines) {
    const { stdout, stderr, exit } = await runCommand(lab, host, line);
    output = `${stdout}${stderr}${exit}`;
  }
  return output;
}

it('a node removes a network whose only task never ran', async () => {
  expect(
    await last(
      'docker network create -d overlay n',
      'docker service create -d --name s --network n nginx; sleep 0.5; docker service rm s; docker network rm n; sleep 120',
      'docker network create -d overlay n',
    ),
  ).toMatch(/^\w{25}\n0$/);
});

it('the time of a task starts anew when it is told to stop', async () => {
  expect(
    await last(
      'docker service create -d --name s alpine sleep 1d; sleep 20; docker service update -d --force s; sleep 5',
      'docker service ps -f desired-state=shutdown --format "{{.CurrentState}}" s',
    ),
  ).toMatch(/^Running [45] seconds ago\n0$/);
});

it.each<readonly [string, string]>([
  ['docker node update --role WORKER swarm-worker1', 'swarm-worker1\n0'],
  ['docker node update --availability Drain swarm-worker1', 'swarm-worker1\n0'],
  ['docker node ls -f role= -f membership=Accepted -q | wc -l', '2\n0'],
  ['docker node ls -f role=boss', "Error response from daemon: Invalid role filter: 'boss'\n1"],
  ["docker network ls -f 'name=^ingress$' --format '{{.Name}}'", 'ingress\n0'],
  [
    'docker network create -d overlay one > x; docker network create one',
    'Error response from daemon: network with name one already exists\n1',
  ],
  [
    'docker network create br > x; docker service create -d --network br nginx',
    'Error response from daemon: network br not found\n1',
  ],
  [
    'docker service create -d --reserve-cpu 0.0000005 nginx',
    'Error response from daemon: rpc error: code = InvalidArgument desc = invalid cpu value 5e-07: Must be at least 0.001\n1',
  ],
  [
    'docker network create -d overlay --attachable --opt com.docker.network.driver.mtu=1300 m > x; docker run --rm --network m alpine ip a | grep -c "eth0.* mtu 1250"',
    '1\n0',
  ],
  [
    'docker network create -d overlay --attachable --opt encrypted enc > x; docker run --rm --network enc alpine ip a | grep -c "eth0.* mtu 1424"',
    '1\n0',
  ],
  [
    'docker service create -d --mount type=image,src=nginx,dst=/x --restart-condition odd alpine',
    'Error response from daemon: invalid MountType: "image"\n1',
  ],
  [
    "docker service create -d --name iso --isolation hyperv alpine > x; sleep 2; docker service ps iso --no-trunc --format '{{.Error}}' | tail -1",
    `"invalid isolation 'hyperv' on linux"\n0`,
  ],
  [
    'docker service scale x=99999999999999999999',
    'x: invalid replicas value 99999999999999999999: strconv.ParseUint: parsing "99999999999999999999": value out of range\n1',
  ],
  ["docker version -f '{{.Client.APIVersion}} {{.Server.APIVersion}}'", '1.50 1.50\n0'],
  ["docker info -f '{{.HTTPProxy}}'", '\n0'],
  [
    'docker config create c /tmp',
    'Error reading content from "/tmp": error reading from /tmp: read /tmp: is a directory\n1',
  ],
  ['docker images -q ls', '\nNo images found matching "ls": did you mean "docker image ls"?\n0'],
  [
    'help cd; help nosuch 2>&1 | cut -c1-48',
    'cd: cd [-L|[-P [-e]] [-@]] [dir]\nbash: line 1: help: no help topics match `nosuch\n0',
  ],
  [
    'printf "services:\\n  web:\\n    image: alpine\\n    command: sleep 1d\\n" > s.yml; docker stack deploy -d -c s.yml st > x; docker service inspect st_web -f "{{json .Spec.TaskTemplate.Resources}}"',
    '{}\n0',
  ],
  [
    'printf "services:\\n  web:\\n    image: alpine\\n    command: sleep 1d\\n" > s.yml; docker stack deploy -d -c s.yml st > x; sleep 5; docker stack rm --detach=false st > x; docker ps -q | wc -l',
    '0\n0',
  ],
])('%s', async (line, answer) => {
  expect(await last(line)).toBe(answer);
});

it('continues with more tasks than a network has addresses', { tags: 'full' }, async () => {
  expect(
    await last(
      'docker service create -d --name big --replicas 1000 nginx > x; sleep 2; docker service ls --format "{{.Name}}"',
    ),
  ).toBe('big\n0');
});

it('a completed start-first update leaves no extra task, even if its first tasks were rejected', async () => {
  const lab = createLab(headerOf(topologyOf({ nodes: 1, managers: 1, swarm: true }), 'answers'));
  const { stdout } = await runCommand(
    lab,
    host,
    `docker service create -q --name f --replicas 2 --update-order start-first --update-failure-action continue --restart-delay 1s nginx > x
    docker service update -d --mount-add type=bind,source=/root/later,target=/later f > x
    sleep 2; mkdir /root/later; sleep 30
    docker service ls --format '{{.Replicas}}'; docker service inspect -f '{{.UpdateStatus.State}}' f`,
  );
  expect(stdout).toBe('2/2\ncompleted\n');
});

it('a leader whose daemon stops ends its tasks first, and is replaced by an election', async () => {
  const lab = createLab(headerOf(topologyOf({ nodes: 3, managers: 3, swarm: true }), 'answers'));
  const leader = `docker node ls --format '{{.Hostname}} {{.ManagerStatus}}' | grep Leader`;
  await runCommand(
    lab,
    host,
    'docker service create -d --mode global alpine sleep 1d; sleep 10; (systemctl stop docker &)',
  );
  expect((await runCommand(lab, 'swarm-manager2', `sleep 8; ${leader}`)).stdout).toBe('swarm-manager Leader\n');
  expect((await runCommand(lab, 'swarm-manager2', `sleep 25; ${leader}`)).stdout).toMatch(
    /^swarm-manager[23] Leader\n$/,
  );
});

it('a new cluster keeps the address of the old one, and a join under way is shown', async () => {
  const lab = createLab(headerOf(topologyOf({ nodes: 2, managers: 1, swarm: false }), 'answers'));
  const managers = "docker info -f '{{.Swarm.NodeAddr}}{{range .Swarm.RemoteManagers}} {{.Addr}}{{end}}'";
  await runCommand(lab, host, 'docker swarm init --advertise-addr 192.168.99.101:3000');
  const again = await runCommand(lab, host, `docker swarm init --force-new-cluster > x; ${managers}`);
  expect(again.stdout).toBe('192.168.99.101 192.168.99.101:3000\n');
  const token = `SWMTKN-1-${'0'.repeat(50)}-${'0'.repeat(25)}`;
  const join = `docker swarm join --token ${token} 192.168.99.250:2377 & sleep 2; ${managers}`;
  expect((await runCommand(lab, 'swarm-worker1', join)).stdout).toBe('192.168.99.102 192.168.99.250:2377\n');
});

it('a manager leaves a swarm that has lost its quorum', async () => {
  const lab = createLab(headerOf(topologyOf({ nodes: 3, managers: 3, swarm: true }), 'answers'));
  for (const other of ['swarm-manager2', 'swarm-manager3']) await runCommand(lab, other, 'systemctl stop docker');
  const lost = await runCommand(lab, host, 'sleep 31; docker node ls');
  expect(lost.stderr).toContain('The swarm does not have a leader');
  const plain = await runCommand(lab, host, 'docker swarm leave');
  expect(plain.stderr).toMatch(
    /^Error response from daemon: You are attempting to leave the swarm on a node that is participating as a manager\. /,
  );
  const forced = await runCommand(lab, host, 'docker swarm leave --force');
  expect(forced.stdout).toBe('Node left the swarm.\n');
});
