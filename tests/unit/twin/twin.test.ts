// @module-tag slow
import { describe, expect, test } from 'vitest';
import { second } from '../../../src/emulator/sim/index.ts';
import { advanceTo, createLab, headerOf, isHeader, runCommand, topologyOf, type Lab } from '../../../src/lab/index.ts';
import { fromText, toText } from '../../../src/sharing/index.ts';
import { saveTwinLine, twinLine, twinOf, type TwinLab } from '../../../src/twin/index.ts';

const output = async (lab: Lab, command: string, host = lab.header.topology.hosts[0]!.name): Promise<string> => {
  const { stdout, stderr } = await runCommand(lab, host, command);
  return stdout + stderr;
};

/** A lab in which these commands have run, after two minutes. */
async function labWith(lines: readonly string[], topology = topologyOf({ nodes: 5, managers: 3, swarm: true })) {
  const lab = createLab(headerOf(topology, 'original'));
  for (const line of lines) expect(await output(lab, line), line).not.toMatch(/error|invalid|requires/i);
  await advanceTo(lab, lab.now + 120 * second);
  return lab;
}

async function started({ header }: TwinLab): Promise<Lab> {
  expect(isHeader(header)).toBe(true);
  const lab = createLab(header);
  await advanceTo(lab, lab.now + 60 * second);
  return lab;
}

const tasks =
  "docker node ps -f desired-state=running --format '{{.ID}} {{.Name}} {{.Node}} {{.Image}}' $(docker node ls -q)";

describe('a twin', () => {
  test('shows what its original shows, with the same IDs and places', async () => {
    const lab = await labWith([
      'docker node update --label-add zone=a --availability drain swarm-worker1',
      'docker network create -d overlay --attachable backend',
      'printf hunter2 | docker secret create db_password -',
      "printf 'server { listen 8080; }' | docker config create site -",
      'docker service create -d --name db --network backend --secret db_password -e MYSQL_ROOT_PASSWORD=hunter2 mysql:8.4',
      'docker service create -d --name web --network backend --replicas 5 -p 80 --config source=site,target=/etc/nginx/conf.d/site.conf nginx:1.25',
      'docker service create -d --name agent --mode global alpine:3.19 sleep 1d',
      'docker service create -d --name shop -p 9000:9000 registry.shop.internal/team/shop:7',
      'docker service update -d --image nginx:1.27 web',
    ]);
    const read = twinOf(await output(lab, twinLine));
    expect(read).toMatchObject({ replaced: { variables: 1, configs: 1 }, plugins: [], skipped: [] });
    const twin = await started(read);
    for (const line of [
      'docker service ls',
      'docker node ls',
      tasks,
      'docker network ls -f scope=swarm',
      "docker config ls --format '{{.ID}} {{.Name}}'; docker secret ls --format '{{.ID}} {{.Name}}'",
      "docker node inspect -f '{{.Spec}}' swarm-worker1",
    ])
      expect(await output(twin, line), line).toBe(await output(lab, line));

    expect(await output(twin, 'docker service rollback web')).toMatch(/Service converged|verify/);
    expect(await output(twin, "docker service inspect -f '{{.Spec.TaskTemplate.ContainerSpec.Image}}' web")).toContain(
      'nginx:1.25',
    );
  });

  test('is saved where other users of the manager can’t read it', async () => {
    const lab = await labWith([], topologyOf({ nodes: 1, managers: 1, swarm: true }));
    expect(await output(lab, `${saveTwinLine}; stat -c %a swarm.json; umask`)).toBe('600\n0022\n');
    expect(await output(lab, 'cat swarm.json')).toContain('swarm-manager');
  });

  test('of an empty swarm has its nodes', async () => {
    const lab = await labWith([], topologyOf({ nodes: 1, managers: 1, swarm: true }));
    const described = await output(lab, twinLine);
    expect(described).not.toMatch(/requires|Usage/);
    const twin = await started(twinOf(described));
    expect(await output(twin, 'docker node ls')).toBe(await output(lab, 'docker node ls'));
  });

  test('goes on where a node is down, and where it joined again', async () => {
    const lab = await labWith(['docker service create -d --name web --replicas 4 nginx:1.25']);
    lab.input({ type: 'power', host: 'swarm-worker2', on: false });
    await advanceTo(lab, lab.now + 60 * second);
    const twin = await started(twinOf(await output(lab, twinLine)));
    const states = "docker node ls --format '{{.Hostname}} {{.Status}}'";
    expect(await output(twin, states)).toBe(await output(lab, states));
    expect(await output(twin, states)).toContain('swarm-worker2 Down');
    expect(await output(twin, 'docker service ls')).toContain('4/4');

    const old = await output(lab, twinLine);
    const twice = old.replaceAll('"Hostname": "swarm-worker2"', '"Hostname": "swarm-worker1"');
    expect(twinOf(twice).skipped).toEqual(['swarm-worker1']);
  });

  test('keeps what constraints refer to: IDs, names, and labels of nodes and engines', async () => {
    const lab = await labWith([]);
    const described = (await output(lab, twinLine))
      .replaceAll('swarm-worker1', 'Rack_1.example.com')
      .replace(/("EngineVersion": )"28.2.2",/g, '$1"24.0.7", "Labels": {"storage": "ssd"},');
    const twin = await started(twinOf(described));
    expect(await output(twin, 'docker node ls')).toMatch(/Rack_1\.example\.com +Ready .* 24\.0\.7/);
    const create = 'docker service create -d --constraint engine.labels.storage==ssd';
    await output(twin, `${create} --constraint node.hostname==Rack_1.example.com --name web nginx:1.25`);
    await advanceTo(twin, twin.now + 20 * second);
    expect(await output(twin, 'docker service ls')).toContain('1/1');
  });

  test('needs a swarm to be copied into: without one, the hosts are just there', async () => {
    const lab = await labWith([], topologyOf({ nodes: 2, managers: 1, swarm: true }));
    const { header } = twinOf(await output(lab, twinLine));
    const apart = createLab({ ...header, topology: { hosts: header.topology.hosts } });
    await advanceTo(apart, apart.now + second);
    expect(await output(apart, "docker info -f '{{.Swarm.LocalNodeState}}'")).toBe('inactive\n');
  });

  test('travels in a link', async () => {
    const lab = await labWith(
      ['docker service create -d --name web nginx:1.25'],
      topologyOf({ nodes: 2, managers: 1, swarm: true }),
    );
    const { header } = twinOf(await output(lab, twinLine));
    const text = await toText({ script: { header, lines: [] }, until: header.start });
    expect((await fromText(text)).script.header).toEqual(header);
  });
});
