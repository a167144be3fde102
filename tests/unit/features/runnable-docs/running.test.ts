// @module-tag slow
import { describe, expect, it } from 'vitest';
import { entriesOf, fenced, statusesOf, testPage } from './pages.ts';

const outputsOf = async (...parts: string[]) => (await entriesOf(...parts)).map(({ output }) => output);
const join = 'docker swarm join --token SWMTKN-1-49nj1cmql0jkz5s954yi3oex3-8vxv8rssmk743ojn 10.1.2.3:2377';
const nodes = 'docker node ls --format "{{.Hostname}}:{{.ManagerStatus}}"';

describe('the host of a command', () => {
  it('comes from an option, the prompt, a comment or the sentence before the block', async () => {
    const outputs = await outputsOf(
      fenced('hostname'),
      '<!-- swarmbox host=worker2 -->\n',
      fenced('worker1$ hostname'),
      fenced('[worker1]$ hostname\n$ hostname'),
      fenced('# on worker2\nhostname\n# manager1에서\nhostname'),
      'Then check on `worker1`:\n\n',
      fenced('hostname'),
    );
    expect(outputs).toEqual(['manager1', 'worker2', 'worker1', 'manager1', 'worker2', 'manager1', 'worker1']);
  });

  it('is the one that ssh has reached, until exit or a prompt leaves it', async () => {
    const lines = ['ssh worker1', 'hostname', 'ssh root@worker2', 'hostname', 'exit', 'hostname'];
    const outputs = await outputsOf(...lines.map((line) => fenced(line)), fenced('manager1$ hostname\n$ hostname'));
    expect(outputs.filter((output) => /^\w+$/.test(output!))).toEqual([
      'worker1',
      'worker2',
      'worker1',
      'manager1',
      'manager1',
    ]);
  });

  it('is a manager for commands that need one, unless the page shows the refusal', async () => {
    const refusal = '$ docker node ls\nError response from daemon: This node is not a swarm manager.';
    const entries = await entriesOf(
      fenced('docker service ls\nssh worker1'),
      fenced(refusal),
      fenced('docker node ls'),
    );
    expect(entries.slice(2)).toMatchObject([
      { host: 'worker1', status: 'passed', exitCode: 1 },
      { host: 'manager1', exitCode: 0 },
    ]);
  });

  it('is the one with the container that it looks up', async () => {
    const create = 'docker service create -q --name db --constraint node.hostname==worker2 redis';
    const [, exec] = await entriesOf(fenced(`${create}\ndocker exec $(docker ps -qf name=db) redis-cli ping`));
    expect(exec).toMatchObject({ host: 'worker2', output: 'PONG' });
    const listing = '$ docker ps\n5a0fb65d8fa7   redis   Up 2 minutes   db.1.8p1vev3fq5zm0mi8g0as41w35';
    const pings = ['db.1.8p1vev3fq5zm0mi8g0as41w35', '5a0fb65d8fa7'].map((name) =>
      fenced(`docker exec ${name} redis-cli ping`),
    );
    expect((await outputsOf(fenced(create), fenced(listing), ...pings)).slice(2)).toEqual(['PONG', 'PONG']);
  });

  it("is a container's shell while one is open, and never a host in its place", async () => {
    const entries = await entriesOf(
      fenced('$ docker run -it --hostname box alpine sh\n/ # hostname'),
      fenced('hostname\ndocker ps -q'),
      fenced('/ # hostname'),
    );
    expect(entries.slice(1).map(({ output }) => output)).toEqual(['box', 'box', '', '']);
    expect(entries.at(-1)!.status).toBe('not tested');
  });
});

describe('the cluster', () => {
  it('has the hosts that the page names, and joins them one after another', async () => {
    const outputs = await outputsOf(
      fenced('root@node-1:~# docker swarm init --advertise-addr enp0s8'),
      fenced(join),
      fenced(`$ ${join}\nThis node joined a swarm as a manager.`),
      fenced(nodes),
    );
    expect(outputs.at(-1)).toBe('node-1:Leader\nnode-2:\nnode-3:Reachable');
  });

  it('joins all the others if the page says so', async () => {
    const template = 'docker swarm join --token <워커 토큰> <MANAGER-IP>:<PORT>';
    const outputs = await outputsOf(
      fenced('docker swarm init'),
      'On each worker:\n\n',
      fenced(template),
      fenced(nodes),
    );
    expect(outputs.at(-1)).toBe('manager1:Leader\nworker1:\nworker2:');
  });

  it('is a swarm whenever the page takes one for granted, but not for a look after it has been left', async () => {
    const entries = await entriesOf(
      fenced(`${nodes}\ndocker swarm leave --force\ndocker service ls\necho 1 | docker secret create a -\n${nodes}`),
    );
    expect(entries.map(({ status }) => status)).toEqual(['passed', 'passed', 'failed', 'passed', 'passed']);
    expect([entries[0]!.output, entries[4]!.output]).toEqual(Array(2).fill('manager1:Leader\nworker1:\nworker2:'));
  });

  it('gets its other nodes when one is needed, if the page leaves joining to the reader', async () => {
    const listing = fenced('dxn1zf6l61qs *  core-01  Ready  Active  Leader\n9j68exjopxe7  core-02  Ready  Active', '');
    const outputs = await outputsOf(
      fenced('docker swarm init\ndocker node ls'),
      listing,
      fenced('docker node promote core-02'),
    );
    expect(outputs.at(-1)).toContain('core-02 promoted');
    expect(outputs[1]).toContain('core-02');
    expect((await outputsOf(fenced(`docker swarm init\n${join}\ndocker node promote worker2`))).at(-1)).toContain(
      'promoted',
    );
  });

  it("doesn't mistake the author's manager for the lab's host with that address", async () => {
    const commands =
      'docker swarm init --advertise-addr 192.168.99.101\ndocker swarm join --token <T> 192.168.99.101:2377';
    expect(await statusesOf(fenced(commands))).toEqual(['passed', 'passed']);
  });

  it("follows the element's attributes, which options override", async () => {
    const page = `<swarm-lab blocks hosts="db=172.20.0.9, web" swarm="no"></swarm-lab>\n\n${fenced('ssh web hostname -i\ndocker node ls')}`;
    expect((await testPage(page)).entries).toMatchObject([{ output: '172.20.0.10' }, { host: 'db', status: 'failed' }]);
    expect((await testPage(page, { cluster: { swarm: 'yes' } })).entries[1]!.status).toBe('passed');
  });

  it.each([
    [{ hosts: '12' }, 'hosts: a lab can have 1 to 9 hosts, not 12'],
    [{ hosts: 'a=1.2.3' }, 'not "a=1.2.3"'],
    [{ hosts: 'a b a' }, 'hosts: "a" is listed twice'],
    [{ swarm: 'maybe' }, 'swarm: write yes, no, or some of the hosts (manager1, worker1, worker2), not "maybe"'],
  ])('refuses %j', async (cluster, message) => {
    await expect(testPage('', { cluster })).rejects.toThrow(message);
  });
});

describe('what the author had', () => {
  it('is replaced: addresses, virtual machines and IDs', async () => {
    const entries = await entriesOf(
      '<swarm-lab blocks hosts="myvm1=192.168.99.100 myvm2 myvm3"></swarm-lab>\n\n',
      fenced('docker-machine ssh myvm1 "docker swarm init --advertise-addr 10.1.2.3"'),
      fenced(`docker-machine ssh myvm2 "${join}"`),
      fenced('echo 10.1.2.3 <worker-ip> $(docker-machine ip myvm3) your_server_ip 10.1.2.3/24'),
      fenced(
        '$ docker node ls\n9j68exjopxe7wfl6yuxml7a7j   myvm2   Ready   Active\n$ docker node promote 9j68exjopxe7wfl6yuxml7a7j',
      ),
    );
    expect(entries.map(({ status }) => status)).not.toContain('failed');
    expect(entries[2]!.output).toBe('192.168.99.100 192.168.99.101 192.168.99.102 192.168.99.100 10.1.2.3/24');
    expect(entries[4]!.output).toContain('myvm2 promoted');
  });

  it.each([
    'docker service ps <SERVICE>',
    'docker service rm [서비스명]',
    'echo <CONTAINER-IP>',
    'docker logs 5a0fb65d8fa7',
    'docker node inspect PUT_NODE_ID_HERE',
    'docker service rm SERVICE',
    'docker node promote node_id_here',
    'docker service scale name_of_your_service=7',
    'docker logs containerID',
    'docker service ps 서비스 이름',
    'docker swarm join-token [manager|worker]',
    "docker service create --constraint 'node.id == [NODE_ID]' nginx",
    'docker service ps r7aaaalfp9ga',
  ])("keeps %s from being run, because we don't know it", async (command) =>
    expect(await statusesOf(fenced(command))).toEqual(['not tested']),
  );

  it('is replaced: a name that Docker made up, and a join without an address', async () => {
    const commands =
      'docker swarm init\ndocker swarm join --token XXXX\ndocker service create nginx\ndocker service rm dreamy_jemison';
    expect(await statusesOf(fenced(commands))).toEqual(Array(4).fill('passed'));
  });

  it("has a word processor's dashes and quotes corrected, which the test still reports", async () => {
    const entries = await entriesOf(
      fenced('docker network create —label “a=b c” net\ndocker network rm net\necho "a — b"'),
    );
    expect(entries).toMatchObject([{ status: 'failed', exitCode: 0 }, { status: 'passed' }, { output: 'a — b' }]);
  });

  it('is not confused with HTML, redirections, tests or templates', async () => {
    const commands = [
      'echo "<h1>Hi</h1>" >a',
      'cat <a >b',
      '[ -f b ]',
      "docker info -f '{{ .Name }}'",
      'export MY_IP=1',
      'cat <<E\n<p>\nE',
    ];
    expect(await statusesOf(fenced(commands.join('\n')))).toEqual(commands.map(() => 'passed'));
  });
});

describe('files', () => {
  it('are saved in the working directory, and here-documents arrive unchanged', async () => {
    const script = '#!/bin/sh\n\techo "hi!there"';
    const outputs = await outputsOf(
      fenced('mkdir app && cd app'),
      fenced('a: 1', 'yaml title="a.yml"'),
      fenced(`cat /root/app/a.yml\ncat <<'EOF'\n${script}\nEOF`),
    );
    expect(outputs.slice(2)).toEqual(['a: 1', script]);
  });
});

describe('the verdict', () => {
  it('names the line of each command that fails, hangs or is incomplete, and goes on', async () => {
    const stuck = 'docker service create --name web --constraint node.labels.a==b nginx';
    const entries = await entriesOf(
      '# Title\n\n',
      fenced(`docker servce ls\n\n${stuck}\ndcoker service ls\necho "oops\necho end`),
    );
    expect(entries.map(({ line, status }) => `${line} ${status}`)).toEqual([
      '4 failed',
      '6 hung',
      '7 failed',
      '8 failed',
      '9 passed',
    ]);
  });

  it("never blames the page for what isn't emulated, or for what depends on that", async () => {
    const statuses = await statusesOf(
      fenced(
        'docker scout cves nginx\nkubectl get pods\ngit clone https://example.com/shop.git\ncd shop\ndocker login',
      ),
      fenced('docker stack deploy -c <FILE> shop\ndocker service ps shop_web\ndocker service ps wbe'),
    );
    expect(statuses).toEqual([...Array<string>(7).fill('not tested'), 'failed']);
  });

  it('stops commands that are meant to go on, and agrees to prune', async () => {
    const commands = 'docker events\nwatch docker ps\ndocker run -it redis redis-cli\ndocker system prune\necho end';
    const entries = await entriesOf(fenced(commands));
    expect(entries.map(({ status }) => status)).toEqual(Array(5).fill('passed'));
    expect(entries[3]!.output).toContain('Total reclaimed space');
  });

  it('goes on after a reboot', async () => {
    expect(await statusesOf(fenced('reboot\ndocker ps'))).toEqual(['passed', 'passed']);
  });

  it('lets the swarm settle between two commands', async () => {
    const commands = 'docker service create -d --name web -p 80:80 nginx\ncurl -s localhost';
    expect(await statusesOf(fenced(commands))).toEqual(['passed', 'passed']);
    expect(await statusesOf(fenced('docker node promote worker1\ndocker node demote worker1'))).toEqual([
      'passed',
      'passed',
    ]);
  });

  it("still finds a mistake that only shares a name with what wasn't tested", async () => {
    expect(await statusesOf(fenced('docker run --name web <IMAGE>\ndocker service ps web'))).toEqual([
      'not tested',
      'failed',
    ]);
  });

  it('accepts that something exists only if the page allows for it', async () => {
    const create = fenced('docker network create net');
    expect(await statusesOf(create, "If you haven't yet:\n\n", create, 'Now:\n\n', create)).toEqual([
      'passed',
      'passed',
      'failed',
    ]);
  });

  it('follows comments that skip a block or expect a failure, and reports wrong ones', async () => {
    const entries = await entriesOf(
      ...['skip', 'fails', 'skpi', 'host=wroker1'].flatMap((option) => [
        `<!-- swarmbox ${option} -->\n`,
        fenced('docker nope'),
      ]),
      '{/* swarmbox fails */}\n\n',
      fenced('docker ps'),
    );
    expect(entries.map(({ status }) => status)).toEqual(['skipped', 'passed', 'failed', 'failed', 'failed']);
    expect(entries.slice(2).map(({ reason }) => reason)).toEqual([
      'A block has no option "skpi". Did you mean "skip"?',
      'There is no host "wroker1". Did you mean "worker1"?',
      'The page expects this to fail, but it works.',
    ]);
  });
});

describe('a runbook', () => {
  it('gets its swarm although it recovers one, or adds a node, further down', async () => {
    expect(await statusesOf(fenced('docker node ls\ndocker swarm init --force-new-cluster'))).toEqual([
      'passed',
      'passed',
    ]);
    const entries = await entriesOf(fenced(`docker node update --label-add a=b worker1\n${join}`));
    expect(entries.map(({ status, host }) => `${status} ${host}`)).toEqual(['passed manager1', 'passed worker2']);
  });

  it('has the hosts that it logs in to, and the managers that its sample shows', async () => {
    const sample = 'a * ops-01 Ready Active Leader\nb ops-02 Ready Active Reachable\nc ops-03 Ready Active';
    const outputs = await outputsOf(fenced(`$ docker node ls\n${sample}\n$ ${nodes}\n$ ssh me@db-01 hostname`));
    expect(outputs.slice(1)).toEqual(['db-01:\nops-01:Leader\nops-02:Reachable\nops-03:', 'db-01']);
  });

  it('fails where a pipeline or watch hides an error of Docker', async () => {
    const lines = ['docker service logs wbe | tail', 'watch docker stack servces a', 'docker node ls | tail'];
    expect(await statusesOf(fenced(lines.join('\n')))).toEqual(['failed', 'failed', 'passed']);
  });

  it('passes where the page ignores an error on purpose', async () => {
    expect(await statusesOf(fenced('docker service rm old || true'))).toEqual(['passed']);
  });

  it('keeps its samples after a command has failed', async () => {
    const page = fenced('$ docker service scale wbe=2\n$ echo new\nold');
    const { entries, saved } = await testPage(page, { samples: 'update' });
    expect([entries[1]!.status, saved.toString()]).toEqual(['outdated', page]);
  });
});

describe('a series of posts', () => {
  const hostsFor = async (lead: string, command: string) =>
    (
      await testPage(
        `${fenced(command === join ? 'docker swarm init' : 'docker service ls')}${lead}\n\n${fenced(command)}`,
        { cluster: { hosts: 'node1 node2 node3' } },
      )
    ).entries
      .slice(1)
      .map(({ host }) => host);

  it.each([
    ["Now stop node3's daemon:", 'systemctl stop docker', ['node3']],
    ['이번에는 3번 노드(node3)의 도커를 꺼 보겠습니다.', 'sudo systemctl stop docker', ['node3']],
    ['On node2, stop Docker. node1 will notice.', 'systemctl stop docker', ['node2']],
    ['Run this on both workers:', 'systemctl stop docker', ['node2', 'node3']],
    ['워커 노드 두 대에서 각각 실행합니다.', 'docker swarm leave', ['node2', 'node3']],
    ['Run it on node2 and node3:', join, ['node2', 'node3']],
    ['Do not run this:', 'reboot', [undefined]],
  ])('follows "%s"', async (lead, command, hosts) => {
    expect(await hostsFor(lead, command)).toEqual(hosts);
  });

  it('shows a node that it has stopped as down, instead of joining it again', async () => {
    const sample = 'a * manager1 Ready Active Leader\nb worker1 Down Active';
    const lines = ['$ docker service ls', 'worker1$ systemctl stop docker', `$ docker node ls\n${sample}`];
    expect((await outputsOf(...lines.map((line) => fenced(line)))).at(-1)!.match(/worker1 +\w+/g)).toEqual([
      expect.stringContaining('Down'),
    ]);
  });

  it("doesn't make a later page's only node the manager", async () => {
    expect((await entriesOf(fenced('docker node update --availability drain node3')))[0]!.host).toBe('node1');
  });

  it("leaves a database's transcript, and an addition to a file, to the reader", async () => {
    const stack = (services: string): string => fenced(`services:\n${services}`, 'yaml');
    const file = `Save \`a.yml\`:\n\n${stack('  web:\n    image: nginx')}Add this to \`a.yml\`:\n\n${stack('  b: {}')}`;
    expect(await entriesOf(file, fenced('127.0.0.1:6379> SET a b\nOK\n127.0.0.1:6379> exit', ''))).toHaveLength(1);
  });

  it("doesn't save a broken service as a new sample", async () => {
    const create = 'docker service create -d --name web --constraint node.role==none nginx';
    const page = fenced(`$ ${create}\n$ docker service ls --format '{{.Replicas}}'\n1/1`);
    expect((await testPage(page, { samples: 'update' })).saved.toString()).toBe(page);
  });
});
