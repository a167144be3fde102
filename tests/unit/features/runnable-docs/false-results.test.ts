// @module-tag slow
import { describe, expect, it } from 'vitest';
import { textOf } from '../../../../src/features/runnable-docs/cli/report.ts';
import { entriesOf, fenced, statusesOf, testPage } from './pages.ts';

const init = 'docker swarm init';
const join = 'docker swarm join --token <TOKEN> <MANAGER-IP>:2377';

describe('a failure that the exit status hides', () => {
  it('fails the command', async () => {
    const lines = [
      'eval $(docker nosuch)',
      'echo `docker service inspect wbe`',
      'export ID=$(dokcer ps -q)',
      'docker service rm wbe; echo done',
      "ssh worker1 'docker rm wbe; true'",
      'docker service create --replicas two nginx | tail -9',
      'cat notes.txt | wc -l',
      'curl -sS localhost:81 | head',
      'cd nowhere; ls',
    ];
    const entries = await entriesOf(fenced(lines.join('\n')));
    expect(entries.filter(({ status }) => status === 'failed').map(({ command }) => command)).toEqual(lines);
  });

  it("isn't tested if that part isn't emulated", async () => {
    expect(await statusesOf(fenced('docker scout cves nginx | head\nkubectl get pods | head'))).toEqual([
      'not tested',
      'not tested',
    ]);
  });

  it('is not an error that the page expects or only prints', async () => {
    const lines = [
      'if docker network inspect net; then echo yes; fi',
      'docker network inspect net || docker network create net',
      "echo 'Error response from daemon: oops' | tee a.log",
      "printf '%s: x: No such file or directory\\n' app > b.log",
      'cat b.log | tail',
      'docker ps | grep -c web; true',
    ];
    expect(await statusesOf(fenced(lines.join('\n')))).toEqual(lines.map(() => 'passed'));
  });
});

it.each([
  ['docker compose up -d', 'compose.yaml'],
  ['docker-compose -f app.yml up -d', 'app.yml'],
  ['docker stack deploy -c app.yml app', 'app.yml'],
  ['docker build -t app .', 'Dockerfile'],
])('%s fails for lack of %s, and says so', async (command, file) => {
  expect(await entriesOf(fenced(command))).toMatchObject([
    { status: 'failed', reason: expect.stringContaining(`${file} is missing`) },
  ]);
});

describe('moving a command', () => {
  const create = 'docker service create -d --name web --constraint node.hostname==worker2 nginx';
  const lastOf = async (...parts: string[]) => (await entriesOf(...parts)).at(-1)!;

  it.each([
    [fenced('ssh worker1') + fenced(create), 'worker1', 'manager1'],
    [`Open a terminal and ssh into the machine worker1:\n\n${fenced(create)}`, 'worker1', 'manager1'],
    [fenced(create) + fenced('docker exec $(docker ps -qf name=web) ls'), 'manager1', 'worker2'],
    [fenced(`${init}\nssh worker1\n${join}\n${join}`), 'worker1', 'worker2'],
  ])('gets a warning: %j', async (page, from, to) => {
    expect(await lastOf(page)).toMatchObject({ host: to, warning: expect.stringMatching(`on ${from}, .* on ${to}`) });
  });

  it.each([
    `${fenced('ssh worker1')}Back on the manager:\n\n${fenced(create)}`,
    `${fenced('ssh worker1')}다시 매니저 노드에서 실행합니다.\n\n${fenced(create)}`,
    fenced(`ssh worker1\nexit\n${create}`),
    fenced(`${init}\n${join}`),
    `${fenced(create)}On the node that runs it:\n\n${fenced('docker exec $(docker ps -qf name=web) ls')}`,
  ])('gets none if the page says or implies it: %j', async (page) => {
    expect(await lastOf(page)).toMatchObject({ status: 'passed', warning: undefined });
  });
});

it.each([
  ['Or, in the long form:', 'web', 'passed'],
  ['또는 긴 형식으로 써요.', 'site', 'passed'],
  ["If you haven't yet:", 'web', 'passed'],
  ['If you need a second site:', 'site', 'failed'],
  ['Now:', 'web', 'failed'],
])('after "%s", a service %s on a port that web has is %s', async (lead, name, status) => {
  const long = `docker service create -d --name ${name} --publish published=80,target=80 nginx`;
  const page = `${fenced('docker service create -d --name web -p 80:80 nginx')}${lead}\n\n${fenced(long)}`;
  expect(await statusesOf(page)).toEqual(['passed', status]);
});

it("doesn't test a push to Docker Hub, but still finds one that can't work anywhere", async () => {
  const tag = 'docker pull nginx && docker tag nginx someone/site && docker tag nginx site';
  expect(await statusesOf(fenced(`${tag}\ndocker push site\ndocker login\ndocker push someone/site`))).toEqual([
    'passed',
    'failed',
    'not tested',
    'not tested',
  ]);
});

describe('a node that only a command names', () => {
  it("is added, unless the page's list of hosts lacks it", async () => {
    const label = fenced('docker node update --label-add disk=ssd worker3');
    expect(await statusesOf(label)).toEqual(['passed']);
    expect(await statusesOf('| manager1 | 10.2.0.1 |\n| worker1 | 10.2.0.2 |\n\n', label)).toEqual(['failed']);
  });

  it('is joined after another has left, which stays out', async () => {
    const setUp = `${init}\nworker1$ ${join}\nworker1$ docker swarm leave`.replace(/^/, '$ ');
    const drain = (node: string): string => fenced(`docker node update --availability drain ${node}`);
    const entries = await entriesOf(
      fenced(setUp),
      fenced('docker node rm worker1'),
      drain('worker2'),
      drain('worker1'),
    );
    expect(entries.slice(-2)).toMatchObject([
      { status: 'passed', warning: expect.stringContaining('No command has joined worker2') },
      { status: 'failed' },
    ]);
  });
});

it('stops openssl s_client after its handshake, but not if it never connects', async () => {
  const setUp = [
    'openssl req -x509 -newkey rsa:2048 -nodes -keyout site.key -out site.crt -subj /CN=localhost',
    "echo 'server { listen 443 ssl; ssl_certificate /c/site.crt; ssl_certificate_key /c/site.key; }' > site.conf",
    'docker run -d -p 443:443 -v /root:/c -v /root/site.conf:/etc/nginx/conf.d/default.conf nginx',
    'ssh worker1 iptables -A INPUT -p tcp --dport 443 -j DROP',
  ];
  const clients = ['localhost', 'worker1'].map((host) => fenced(`openssl s_client -connect ${host}:443`));
  expect((await statusesOf(fenced(setUp.join('\n')), ...clients)).slice(-2)).toEqual(['passed', 'hung']);
});

it("says where a task is if the page's sample shows it on another host", async () => {
  const create = fenced('docker service create --name web --constraint node.hostname==worker1 nginx');
  const sample = 'CONTAINER ID   NAMES\ne609dde94e47   web.1.8p1vev3fq5zm0mi8g0as41w35';
  const lists = ['worker2', 'worker1'].map((host) => fenced(`[${host}]$ docker ps\n${sample}`));
  expect((await entriesOf(create, ...lists)).slice(1).map(({ reason }) => reason)).toEqual([
    'Its sample shows web, which runs on worker1 here.',
    undefined,
  ]);
});

it('runs a hidden block that cleans up between independent examples', async () => {
  const example = fenced('docker service create -d --name web -p 80:80 nginx');
  const cleanUp = `<div hidden>\n\n${fenced('docker service rm web')}</div>\n\n`;
  expect(await statusesOf(example, cleanUp, example)).toEqual(['passed', 'passed', 'passed']);
});

it.each([
  ['1/1', 'outdated'],
  ['0/1', 'passed'],
])('takes a sample of %s for a service that keeps crashing as %s, at any moment', async (replicas, status) => {
  const list = `$ docker service ls --format '{{.Name}} {{.Replicas}}'\ndb ${replicas}`;
  const create = "$ docker service create -d --name db --restart-delay 1s alpine sh -c 'sleep 3; exit 1'";
  const page = fenced([create, list, list, list].join('\n'), 'console');
  const { entries } = await testPage(page, { samples: 'compare' });
  expect(entries.slice(1).map((entry) => entry.status)).toEqual([status, status, status]);
});

it('reports what a command really printed about a service that keeps crashing', async () => {
  const create = "docker service create -d --name db --restart-delay 1s alpine sh -c 'sleep 3; exit 1'";
  const list = 'until docker service ls | grep -q 1/1; do sleep 0.2; done; docker service ls | grep db';
  expect((await entriesOf(fenced(`${create}\n${list}`))).at(-1)?.output).toContain('1/1');
});

describe('a sentence that warns against a command', () => {
  it.each([
    'Never run this on a worker, only on a manager:',
    'Do not run this until the service is up:',
    "Don't run the following command as root.",
    '워커에서는 실행하지 마세요.',
    '서비스가 뜨기 전에는 실행하지 마세요.',
  ])("doesn't skip it if it only says where or when: %s", async (lead) => {
    expect(await statusesOf(`${lead}\n\n${fenced('docker service update --replicaz 3 web')}`)).toEqual(['failed']);
  });

  it('is named in the report if it skips it', async () => {
    const entries = await entriesOf(
      `Don't run this, as it removes everything:\n\n${fenced('docker system prune -af')}`,
    );
    expect(textOf(entries)).toMatch(/:4: skipped: docker system prune -af\n +The page says not to run it/);
  });
});

describe('a command that succeeds without doing its job', () => {
  const warningsOf = async (...lines: string[]) =>
    (await entriesOf(fenced(lines.join('\n')))).map((each) => each.warning);

  it("gets a warning for a variable that the page doesn't set", async () => {
    expect(await warningsOf('echo "$DB_PASSWORD" | docker secret create db_pw -')).toEqual([
      expect.stringContaining('$DB_PASSWORD'),
    ]);
  });

  it.each([
    ['TAG=1.27', 'docker pull nginx:$TAG'],
    ["echo 'TAG=1.27' > .env", "docker run --rm alpine sh -c 'echo $OTHER'"],
    ['echo "$EDITOR"', 'docker run --rm -e SHELL=$SHELL -u $UID alpine id'],
    ['touch .env; source .env', 'docker run --rm -e MODE=$MODE alpine id'],
    ['id', "docker config create site - <<'EOF'\nproxy_set_header Host $host;\nEOF"],
  ])('gets none for %j and %j', async (...lines) => {
    expect(await warningsOf(...lines)).toEqual([undefined, undefined]);
  });

  it('gets a warning if none of its silent requests is answered', async () => {
    expect(
      await warningsOf(
        'docker service create --name web -p 8080:80 nginx',
        'curl -s localhost:8080 | head -4',
        'curl -s localhost:8888 | head -4',
        'curl -s localhost:8888 || echo closed',
      ),
    ).toEqual([undefined, undefined, expect.stringContaining('port 8888'), undefined]);
  });
});

describe('listing the services of an empty stack', () => {
  const list = 'docker stack services shop';
  const file = (image: string): string =>
    fenced(`services:\n  web:\n    image: ${image}`, 'yaml title=shop.yml') +
    fenced('docker stack deploy -c shop.yml shop');
  const lastOf = async (...parts: string[]) => (await entriesOf(...parts)).at(-1)!;

  it('is worth a warning, even after the deployment has failed', async () => {
    const warned = { status: 'passed', warning: 'The stack shop has no services.' };
    expect(await lastOf(fenced(list))).toMatchObject(warned);
    expect(await lastOf(file('[]'), fenced(list))).toMatchObject(warned);
    expect(await lastOf(fenced('docker stack rm shop'), file('[]'), fenced(list))).toMatchObject(warned);
  });

  it('is fine if the page has removed the stack, or shows the message', async () => {
    const plain = { status: 'passed', warning: undefined };
    expect(await lastOf(file('nginx'), fenced(`docker stack rm shop\n${list}`))).toMatchObject(plain);
    expect(await lastOf(fenced(`$ ${list}\nNothing found in stack: shop`))).toMatchObject(plain);
  });

  it("isn't tested if the deployment wasn't", async () => {
    const last = await lastOf(fenced(`docker stack deploy -c <FILE> shop\n${list}`));
    expect(last).toMatchObject({ status: 'not tested', warning: undefined });
  });
});

describe('a missing file after a clone', () => {
  const clone = 'git clone https://example.com/team/shop.git';
  const build = 'docker build -t shop .';

  it('fails if it would not be in the clone', async () => {
    expect(await statusesOf(fenced(`${clone}\n${build}`))).toEqual(['not tested', 'failed']);
  });

  it.each([
    `${clone}\ndocker build -t app shop`,
    `${clone} src\ncd src\n${build}`,
    `${clone} .\n${build}`,
    `${clone} && cd shop\n${build}`,
    `git clone <URL>\ncd app\n${build}`,
  ])("isn't tested if it may be: %j", async (lines) => {
    expect((await statusesOf(fenced(lines))).at(-1)).toBe('not tested');
  });

  it('fails if the page has failed to write it', async () => {
    const entries = await entriesOf(
      fenced(`${clone}\ncd shop\nmkdir Dockerfile\necho FROM nginx > Dockerfile\n${build}`),
    );
    expect(entries.at(-1)).toMatchObject({ status: 'failed', reason: expect.stringMatching(/consequence of .*:5\.$/) });
  });
});
