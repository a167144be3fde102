// @module-tag slow
import { describe, expect, it } from 'vitest';
import { textOf } from '../../../../src/features/runnable-docs/cli/report.ts';
import { entriesOf, fenced, statusesOf, testPage } from './pages.ts';

const deploy = (image: string): string =>
  fenced(`services:\n  web:\n    image: ${image}`, 'yaml') + fenced('docker stack deploy -c shop.yml shop');

describe('a test', () => {
  it('goes on while a background job writes to the terminal', async () => {
    const entries = await entriesOf(fenced('while sleep 0.1; do echo tick; done &'), fenced('hostname'));
    expect(entries[1]!.output).toContain('manager1');
  });

  it('ends although a host has been switched off', async () => {
    const entries = await entriesOf(
      ...['worker1$ poweroff', 'worker1$ docker ps', 'echo end'].map((each) => fenced(each)),
    );
    expect(entries.map(({ status }) => status)).toEqual(['passed', 'not tested', 'passed']);
  });

  it('unlocks a swarm with the key that was printed', async () => {
    const commands = 'docker swarm init --autolock\nsystemctl restart docker\ndocker swarm unlock\ndocker node ls';
    expect(await statusesOf(fenced(commands))).toEqual(Array(4).fill('passed'));
  });

  it('still has Docker after the usual steps for installing it', async () => {
    const old = 'apt-get remove -y docker.io\ndocker ps';
    const again = 'apt-get purge -y docker-ce-cli\ndocker ps';
    expect(await statusesOf(fenced(old), fenced(again))).toEqual(['passed', 'passed', 'not tested', 'passed']);
  });

  it.each([
    ['jsx', '$ docker ps', 1],
    ['docker', '# List them\ndocker ps', 1],
    ['bash', 'bash>\ndocker ps\n\nbash>  # again\ndocker ps', 2],
    ['docker', '# docker build .\nFROM alpine', 0],
    ['jsx', 'export default App', 0],
  ])('finds the commands in a block of %s: %j', async (language, text, count) => {
    expect(await statusesOf(fenced(text, language))).toEqual(Array(count).fill('passed'));
  });
});

describe('a warning', () => {
  it.each([
    ['ngnix', 'No such image'],
    ['postgres', 'non-zero exit'],
  ])('says why the tasks of %s never run, once', async (image, cause) => {
    const entries = await entriesOf(deploy(image), fenced('docker service create -d nginx'));
    expect(entries.map(({ warning }) => warning)).toEqual([undefined, expect.stringContaining(cause), undefined]);
    expect(textOf(entries)).toMatch(/:8: warning: docker stack deploy[^]*shop_web/);
    expect(textOf(entries).split('\n').at(-2)).toBe(
      'Check the warnings: 3 passed, 1 warning. To make warnings fail the test, add --strict.',
    );
  });

  it("says that a stack to be removed doesn't exist", async () => {
    const entries = await entriesOf(deploy('nginx'), fenced('docker stack rm shpo\ndocker stack rm shop'));
    expect(entries.slice(2).map(({ status, warning }) => [status, warning])).toEqual([
      ['passed', 'There is no stack named shpo to remove.'],
      ['passed', undefined],
    ]);
  });

  it.each([
    ['', 'docker stack rm shop || true'],
    ['If you have deployed it before, remove it:\n\n', 'docker stack rm shop'],
    ['<!-- swarmbox fails -->\n', 'docker stack rm shop'],
    ['', 'docker stack deploy -c shop.yml shop\ndocker stack rm shop'],
  ])("isn't about a missing stack that is expected or already explained: %j, %j", async (lead, commands) => {
    const { status, warning } = (await entriesOf(lead, fenced(commands))).at(-1)!;
    expect([status, warning]).toEqual(['passed', undefined]);
  });

  it('says that an update was rolled back', async () => {
    const update = 'docker service update -d --update-failure-action rollback --image nginx:1.99 shop_web';
    expect((await entriesOf(deploy('nginx'), fenced(update))).at(-1)!.warning).toContain('rolled back');
  });

  it("isn't about a rollback that the page has asked for", async () => {
    const commands = ['update --image nginx:1.27 shop_web', 'rollback shop_web', 'scale shop_web=2'];
    const entries = await entriesOf(deploy('nginx'), ...commands.map((each) => fenced(`docker service ${each}`)));
    expect(textOf(entries)).toBe('OK: 5 passed.\n');
  });

  it('is the failure that a block can expect', async () => {
    const [entry] = await entriesOf('<!-- swarmbox fails -->\n', fenced('docker service create -d ngnix'));
    expect([entry!.status, entry!.warning]).toEqual(['passed', undefined]);
  });
});

describe('the page', () => {
  it.each([
    'docker swarm init\ndocker swarm join --token <TOKEN> <MANAGER-IP>:2376',
    'docker service create --network nope alpine ping docker.com',
    'docker service create \\ \n  nginx',
    'docker service inspect wbe | jq .',
    'for n in wroker1 worker2; do docker node ps $n; done',
    'docker servce ps $NAME',
    'docker run --rm ngnix 2>/dev/null',
    'SERVICE_NAME=web\ndocker service ps $SERVCE_NAME',
  ])('is blamed for %j', async (commands) => {
    expect((await statusesOf(fenced(commands))).at(-1)).toBe('failed');
  });

  it.each([
    'curl -o a.yml https://raw.githubusercontent.com/a/b/main/a.yml\ndocker stack deploy -c a.yml a',
    'usermod -aG docker ec2-user',
    'ip a show ens33',
    'docker node update --label-add a=b ${NODE_ID}',
    'docker service create mcr.microsoft.com/windows/nanoserver:1809 ping -t localhost',
  ])("isn't blamed for %j", async (commands) => {
    expect(new Set(await statusesOf(fenced(commands)))).toEqual(new Set(['not tested']));
  });

  it.each([
    [fenced('docker swarm init'), fenced('# 혹은 공인 IP로\ndocker swarm init --advertise-addr <공인IP>')],
    [`If you don't do this, nothing works:\n\n${fenced('id')}`, `이렇게 하지 말고 아래처럼 하세요.\n\n${fenced('id')}`],
    [fenced('docker run -d --name web nginx'), fenced('docker logs -n 100 web')],
    [fenced('docker service create nginx'), fenced('docker swarm init')],
    [fenced('docker swarm init'), fenced('$ docker swarm init\nSwarm initialized')],
    [fenced('docker swarm init'), `Or name the interface:\n\n${fenced('docker swarm init --advertise-addr eth0')}`],
    [fenced('docker network rm old 2>/dev/null'), fenced('docker swarm init --advertise-addr $MY_IP')],
    [`Don't run this in production:\n\n${fenced('id')}`, `운영 환경에서는 실행하지 마세요.\n\n${fenced('id')}`],
  ])('passes with %j and %j', async (...blocks) => {
    expect(await statusesOf(...blocks)).toEqual(['passed', 'passed']);
  });
});

describe('a failure', () => {
  it.each([
    ['On a worker, this will fail:', 'docker node ls', 'passed'],
    ["There, you'll get an error. Try it:", 'docker node ls', 'passed'],
    ['워커에서 실행하면 에러가 발생합니다.', 'docker node ls', 'passed'],
    ['On a worker, this will fail:', 'docker ndoe ls', 'failed'],
    ['Check the nodes, otherwise the deployment will fail:', 'docker node ls', 'failed'],
    ['먼저 확인하지 않으면 배포가 실패합니다.', 'docker node ls', 'failed'],
    ['Without a swarm, that will fail. Now list the nodes:', 'docker node ls', 'failed'],
  ])('after "%s" of %s has %s', async (lead, command, status) => {
    expect(await statusesOf(`${lead}\n\n`, fenced(`worker1$ ${command}`))).toEqual([status]);
  });

  it("isn't excused by an unrelated download", async () => {
    const commands = 'curl -O https://nowhere.io/key.gpg\ndocker stack deploy -c shop.yml shop';
    expect(await statusesOf(fenced(commands))).toEqual(['not tested', 'failed']);
  });

  it('is excused by an image whose build needs the Internet', async () => {
    const file = fenced('FROM alpine\nRUN wget https://github.com/a/b.tgz', 'text title=Dockerfile');
    const statuses = await statusesOf(file, fenced('docker build -t app .\ndocker service create app'));
    expect(statuses).toEqual(['passed', 'not tested', 'not tested']);
  });
});

describe('a runbook with an inventory', () => {
  const inventory = '| mgr-01 | 10.2.0.11 |\n| wrk-01 | 10.2.0.21 |\n| wrk-02 | 10.2.0.22 |\n\n';

  it.each(['docker node update --availability drain wrk-1', 'ssh wrk-1 id'])(
    'gets no new host for %s',
    async (command) => {
      expect(await statusesOf(inventory, fenced(command))).toEqual(['failed']);
    },
  );

  it.each([
    ['docker swarm init --advertise-addr 10.2.0.111', 'the test used 10.2.0.11.'],
    ['docker swarm init\ndocker swarm join --token <T> 10.2.0.21:2377', 'the test used 10.2.0.11:2377.'],
    ['docker swarm init\ndocker node promote wrk-02', 'No command has joined wrk-02'],
  ])('is warned about %j', async (commands, warning) => {
    expect((await entriesOf(inventory, fenced(commands))).at(-1)!.warning).toContain(warning);
  });

  it('can be given the values of its placeholders', async () => {
    const page = fenced(
      'docker service create --name web nginx\ndocker service update --image nginx:<new-version> web\ndocker service rollback web',
    );
    expect(await statusesOf(page)).toEqual(['passed', 'not tested', 'not tested']);
    const { entries } = await testPage(page, { values: new Map([['new-version', '1.27']]) });
    expect(entries.map(({ status }) => status)).toEqual(['passed', 'passed', 'passed']);
    await expect(testPage(page, { values: new Map([['new-verison', '1']]) })).rejects.toThrow('<new-version>');
  });

  it("isn't blamed for a file that its site generator includes", async () => {
    expect(await statusesOf('<<< ./deploy/a.yml\n\n', fenced('docker stack deploy -c a.yml a'))).toEqual([
      'not tested',
    ]);
  });
});

describe('the report', () => {
  it.each([
    ['```yaml\na: b\n\nThen:\n\n' + fenced('docker ps'), "isn't closed"],
    [fenced('docker ps', 'bsah'), 'Did you mean "bash"?'],
    [deploy('nginx\n    replica: 2') + fenced('docker service ps shop_web'), 'It may be a consequence of'],
    [fenced('$ docker info\nServer:'), '1 sample not compared'],
  ])('about %j says "%s"', async (page, text) => {
    expect(textOf((await testPage(page, { samples: 'compare' })).entries)).toContain(text);
  });
});

it.each([
  ["$ vim shop.yml\n$ docker service ls --format '{{.Replicas}}'\n5/5", 'not tested'],
  ["$ docker service inspect shop_web | jq '.[0].Spce'\nweb", 'outdated'],
  ['$ docker service ls -f name=wbe\nID NAME MODE REPLICAS IMAGE PORTS\nabc shop_web replicated 1/1 nginx', 'outdated'],
])('--update keeps the sample of %j', async (transcript, status) => {
  const page = deploy('nginx') + fenced(transcript);
  const { entries, saved } = await testPage(page, { samples: 'update' });
  expect([entries.at(-1)!.status, saved.toString()]).toEqual([status, page]);
});
