// @module-tag slow
import { beforeAll, describe, expect, test } from 'vitest';
import { engines } from '../../../src/emulator/api/releases.ts';
import { createLab, headerOf, runCommand, topologyOf, type Lab } from '../../../src/lab/index.ts';
import { diagnose } from '../../../src/lessons/index.ts';
import { latinKeys } from '../../../src/text/keyboard.ts';
import { tipAfter } from './tips.ts';

/*
 * Learners' mistakes, typed one after another in a real lab: the rule for each must explain it. Lines run on the
 * manager, or on the host before `$`.
 */

const slips: readonly (readonly [line: string, rule: string | undefined, part?: string])[] = [
  // The keyboard, the clipboard
  ['애찯ㄱ ps', 'hangul', '`docker`'],
  ['ㅣㄴ', 'hangul', '`ls`'],
  ['docker ㄴㄷㄱ퍛ㄷ ls', 'hangul', '`service`'],
  ['docker\u3000service ls', 'full-width', '`docker service ls`'],
  ['ｄｏｃｋｅｒ ps', 'full-width', '`docker ps`'],
  ['docker service scale web=５', 'full-width', 'web=5'],
  ['docker service ls ーq', 'full-width', 'ls -q'],
  ['echo こんにちは！', undefined],
  ['docker service create --name “web” nginx', 'curly-quotes'],
  ['docker service create --name web —replicas 2 nginx', 'long-dash', '--replicas'],
  ['docker service update –-force web', 'long-dash', '--force'],
  ['docker service create --name s1 --secret a \\ --secret b nginx', 'backslash-within-line'],
  ['$ docker service ls', 'prompt-pasted'],
  ['root@swarm-manager:~# docker service ls', 'prompt-pasted'],
  ['# docker service ls', 'prompt-pasted'],
  // A command that wraps on screen, typed as two lines
  [' --advertise-addr 10.0.0.1', 'line-split', '`--advertise-addr`'],
  ['hub:5000/shop:1', 'line-split', '`hub:5000/shop:1`'],
  ['nginx:1.25', 'line-split', '`nginx:1.25`'],
  ['&', 'line-split', '`&`'],
  ['./missing.sh', undefined],
  ['docker swarm join --token', 'line-unfinished', '`--token`'],
  // The name of the command
  ['help', 'help'],
  ['odkcer ps', 'docker-misspelt', '`odkcer`'],
  ['Docker ps', 'docker-misspelt', '`docker`'],
  ['nginx', undefined],
  ['service ls', 'docker-missing', '`docker service ls`'],
  ['swarm init', 'docker-missing', '`docker swarm init`'],
  ['docker service scael web=4', 'command-misspelt', '`docker service scale`'],
  ['docker serivce ls', 'command-misspelt', '`docker service`'],
  ['docker services ls', 'command-misspelt', '`docker service`'],
  ['docker stack depoly -c a.yml a', 'command-misspelt', '`docker stack deploy`'],
  ['docker scale web=4', 'group-missing', '`docker service scale`'],
  ['docker secret update a', 'misspelt', 'docker secret update'],
  ['docker service stop web', 'no-such-verb', '`docker service scale web=0`'],
  ['docker service restart web', 'no-such-verb', '`docker service update --force web`'],
  ['docker service destroy web', 'no-such-verb', '`docker service rm web`'],
  // Options and their values
  ['docker service create --replcias 2 nginx', 'option-misspelt', '`--replicas`'],
  ['docker service create --nmae web nginx', 'option-misspelt', '`--name`'],
  ['docker service inspect --prety web', 'option-misspelt', '`--pretty`'],
  ['docker service create --colour red nginx', undefined],
  ['docker service create -name web nginx', 'single-hyphen', '`--name`'],
  ['docker service update --publish 80:80 web', 'update-adds', '`--publish-add`'],
  ['docker service update -p 80:80 web', 'update-adds', '`--publish-add`'],
  ['docker service create --replicas two nginx', 'not-a-number', '`two`'],
  ['docker service scale web=four', 'not-a-number', '`four`'],
  ['docker service create --limit-memory 64 nginx', 'memory-in-bytes', '`64M`'],
  ['docker service create --limit-memory 1M nginx', undefined],
  ['docker service create -d --name any -p 80 nginx', 'random-port', '`-p 8080:80`'],
  ['docker run nginx: 1.10', 'blank-in-image', 'nginx:'],
  ['docker service create --replicas 4 --name myweb3 nginx: 1.10', 'blank-in-image', 'nginx:'],
  ['docker service create --name c1 --config source=a, target=/x nginx', 'blank-after-comma'],
  ['docker service create --publish published=90, target=80 nginx', 'blank-after-comma'],
  ['docker service create --mount type=volume,source=a target=/b nginx', 'blank-in-value', 'target=/b'],
  ['docker service create --subnet: 10.0.9.0/24 -d overay myoverlay', 'service-for-network', 'docker network create'],
  ['docker network create --subnet 10.0.9.0/24 -d overay myoverlay', 'no-such-driver', 'overay'],
  ['docker run -d -v /root:root nginx', 'path-not-absolute', '`/root`'],
  ['docker service create --name v1 -v /root:root nginx', 'volume-flag'],
  // Names
  ['docker service create -d --name web -p 8080:80 nginx', undefined],
  ['docker service create -d --name web nginx', 'name-taken', '`docker service rm web`'],
  ['docker service create -d --name web --mode replicated nginx', 'name-taken', '`docker service rm web`'],
  ['docker service create -d --name web --mode global nginx', 'name-taken', '`docker service rm web`'],
  ['docker service start web', 'no-such-verb', '`docker service ps web`'],
  ['docker service kill web', 'no-such-verb', '`docker service scale web=0`'],
  [
    'docker run -d --name twice nginx; docker run -d --name twice nginx',
    'container-name-taken',
    '`docker rm -f twice`',
  ],
  ['docker service ps nope', 'no-such-service', 'nope'],
  ['docker service scale wbe=3', 'name-misspelt', 'web'],
  ['docker service update --image nginx nope', 'no-such-service', 'nope'],
  ['docker service logs nope', 'no-such-service', 'nope'],
  ['docker inspect wbe', 'name-misspelt', 'web'],
  ['docker node ps worker1', 'name-misspelt', 'swarm-worker1'],
  ['docker node update --availability drain nope', 'no-such-node', 'nope'],
  ['docker node update --availability darin swarm-worker1', 'no-such-availability', 'darin'],
  ['docker node update --label-add swarm-worker1 disk=ssd', 'swapped', '--label-add disk=ssd swarm-worker1'],
  ['docker service create --network mynet nginx', 'no-overlay', '-d overlay mynet'],
  ['docker service create --secret pw nginx', 'not-created', '`docker secret ls`'],
  ['docker service create --name a_b! nginx', 'bad-name'],
  ['curl swarm-woker1:8080', 'name-misspelt', 'swarm-worker1'],
  ['curl localhost:8081', 'not-published', '8080'],
  ['docker stack deploy app', 'stack-without-file', '-c'],
  ['docker stack deploy app.yml app', 'stack-without-file', '-c'],
  ['docker stack deploy -c a.yml b.yml app', 'one-file-per-option', '`-c a.yml -c b.yml`'],
  ['docker stack config -c a.yml, b.yml c.yaml', 'one-file-per-option', '`-c a.yml -c b.yml -c c.yaml`'],
  ['docker stack deploy -c a.yml -c b.yml app', 'no-such-file', 'a.yml'],
  ['docker stack deploy -c app.yml app', 'no-such-file', 'app.yml'],
  // The order of the words, and missing ones
  ['docker service create -d shop --replicas 2 nginx', 'name-as-image', 'shop'],
  ['docker service create -d --name my shop nginx', 'name-as-image', 'shop'],
  ['docker service create -d --name late nginx --replicas 2', 'option-after-image', '`--replicas`'],
  ['docker service create --name web', 'name-missing'],
  ['docker service rollback', 'name-missing'],
  ['docker ps web', 'takes-no-name', '`docker service ps web`'],
  ['docker service scale web 3', 'scale-form', '`docker service scale web=3`'],
  ['docker service scale 3 web', 'scale-form', '`docker service scale web=3`'],
  ['docker service update --image nginx 1.25 web', 'blank-in-image', '`nginx:1.25`'],
  ['docker service update web nginx:1.25', 'image-without-option', '`--image nginx:1.25`'],
  ['docker service update --image web nginx:1.25', 'swapped', '--image nginx:1.25 web'],
  // The hosts of containers
  ['swarm-worker1$ docker service ls', 'on-a-worker', 'swarm-manager'],
  ['docker service create -d --name only --constraint node.hostname==swarm-worker2 nginx; sleep 9', undefined],
  ["docker exec $(docker ps -q -f name=only) sh -c 'echo hi'", 'container-elsewhere', 'swarm-worker2'],
  ['swarm-worker1$ docker exec -it $(docker ps -q -f name=only) sh', 'container-elsewhere', 'swarm-worker2'],
  ['docker logs only', 'container-elsewhere', 'swarm-worker2'],
  ['swarm-worker2$ docker exec only ls', 'name-not-whole', 'name=only | head -1) ls`'],
  ['swarm-worker2$ docker exec $(docker ps -f name=only) ls', 'ids-only'],
  ['docker exec $(docker ps -q -f name=onyl) ls', 'nothing-matches'],
  ['docker stop only', 'service-for-container', '`docker service scale only=0`'],
  ['docker rm -f only', 'container-elsewhere', 'swarm-worker2'],
  ['swarm-worker2$ docker kill only', 'name-not-whole', '`docker kill $(docker ps'],
  // Services that do not start
  ['docker service create -d --name typo -p 8090:80 ngnix; sleep 5', 'image-misspelt', '--image nginx typo'],
  ['docker service create -d --name typo -p 8090:80 nginx:1.25', 'broken-before', '--image nginx:1.25 typo'],
  ['docker service create -d --name typo2 -p 8090:80 nginx:1.25', 'broken-before', '--image nginx:1.25 typo'],
  ['docker service ps typo', 'image-misspelt', 'ngnix'],
  ['docker service update --image nginx typo', undefined],
  ['docker service ps typo', undefined],
  ['docker service create -d --name gone nginx:1.99; sleep 5', 'no-such-image', 'nginx:1.99'],
  ['docker service ps gone', 'no-such-image', 'nginx:1.99'],
  ['docker service create -d --name own swarm-manager:5000/shop; sleep 5', 'pull-failed', 'connection refused'],
  ["docker service create -d --name far --constraint 'node.role == manger' -p 8091:80 nginx; sleep 3", undefined],
  ['docker service ps --no-trunc far', 'constraints-unmet'],
  ['docker service create -d --name other -p 8091:80 nginx', 'idle-before', 'far'],
  ['docker service update -d --constraint-rm node.role==manger far', 'constraint-kept', 'node.role == manger'],
  ["docker service update --constraint-rm 'node.role == manger' far", undefined],
  ['docker service ps --no-trunc far', undefined],
  ['docker swarm init', 'swarm-exists'],
  ['docker swarm join-token --rotate', 'role-missing'],
  ['docker network create -d overlay shop_default', undefined],
  ['docker service update --network-add shop only', 'name-misspelt', 'shop_default'],
  ['docker network connect shop_default only', 'service-on-network', '--network-add shop_default only'],
  ['ping -c 1 worker2', 'name-misspelt', 'swarm-worker2'],
  ['printf "services: {web: {image: nginx}}" | docker stack deploy -c - blog', undefined],
  ['docker service ps web, blog', 'comma-between-names', '`web`'],
  ['docker stack deploy --prun -c a.yml blog', 'option-misspelt', '`--prune`'],
  ['docker service rm blog', 'stack-not-service', '`docker stack rm blog`'],
  ['docker service ps blog', 'stack-not-service', '`docker stack ps blog`'],
  ['docker service scale blog=2', 'stack-not-service', '`docker stack services blog`'],
  ['docker service update --publish-rm 8080 web', 'target-port-wanted', '`--publish-rm 80`'],
  ['docker service update -q --log-opt max-size=10m only', 'driver-missing', '--log-driver json-file'],
  ['docker service update -q --log-driver json-file --log-opt max-size=10m only', undefined],
  ['docker service update --publish-add 8097:8096 --publish-add 8096:80 only', undefined],
  // Port 8096 of the container was published: the command did what it says.
  ['docker service update --publish-rm 8096 only', undefined],
  ['docker service create -d --name direct -p published=8095,target=80,mode=host nginx', undefined],
  ['docker service update --publish-add 8095:80 direct', 'host-port-stays', 'published=8095,target=80,mode=host'],
  ['docker network create lone', undefined],
  ['docker service update --network-add lone only', 'no-overlay', 'docker network rm lone'],
  // Images and registries
  [
    `printf 'services: {web: {image: "demo/web:$TAG"}}' > tag.yml; docker stack deploy -c tag.yml blog`,
    'variable-missing',
    '`TAG=1.0 docker …`',
  ],
  ['docker push shop:1', 'registry-missing', '/shop`'],
  ['docker pull -q nginx; docker tag nginx shop:2; docker push shop:2', 'registry-missing'],
  ['docker build -t hub:5000/shop:1', 'name-missing', '`.`'],
  ['docker build -t hub:5000/shop:1 .', 'no-such-file', 'Dockerfile'],
  ['docker stack deploy -c missing.yml blog', 'no-such-file', 'missing.yml'],
  ['docker secret create word - < missing', 'no-such-file', 'missing'],
  [
    'docker service create -q --name page nginx; docker service update -q --image nginx:1.99 page',
    'no-such-image',
    '`nginx:1.99`',
  ],
  // What others printed, and what the shell reads
  [
    'docker service create -d --name door --constraint node.role==worker --mount type=bind,src=/var/run/docker.sock,dst=/var/run/docker.sock traefik:v3.5 --providers.swarm; sleep 9',
    undefined,
  ],
  ['docker service logs --raw door', undefined],
  ['docker service update --label-add rule=Host(`a.test`) web', 'quotes-missing'],
  ['docker service update -d --label-add "rule=Host(`a.test`)" web', 'quotes-missing'],
  ['docker service ls; dokcer', 'docker-misspelt', '`dokcer`'],
  ['docker service ls; nothing', undefined],
  ['echo $(dokcer ps -q)', 'docker-misspelt', '`dokcer`'],
  ['docker service ls', undefined],
  ['swarm-worker2$ systemctl stop docker docker.socket; docker ps', 'engine-stopped', '`systemctl start docker`'],
];

const cases = slips.map(([typed, rule, part = '']) => ({ typed, rule, part }));

describe.each(engines)('on Engine %i', (engine) => {
  let lab: Lab;
  beforeAll(() => {
    lab = createLab(headerOf({ ...topologyOf({ nodes: 3, managers: 1, swarm: true }), engine }, 'slips'));
  });

  test.each(cases)('$typed', async ({ typed, rule, part }) => {
    const [, host = 'swarm-manager', command = typed] = /^([\w-]+)\$ (.*)$/.exec(typed) ?? [];
    const { stdout, stderr } = await runCommand(lab, host, command);
    const found = await tipAfter(lab, { command: command.trim(), host, output: stdout + stderr });
    expect(found?.rule).toBe(rule);
    expect(found?.message.ko ?? '').toContain(part);
    expect(found?.message.en ?? '').toContain(part);
    // A tip may suggest removing something only where the table expects it.
    if (!part.includes(' rm ')) expect(found?.message.en ?? '').not.toMatch(/`docker (?:\w+ )?(?:rm|leave)\b/);
  });
});

test('what was typed on a Korean keyboard is read as its Latin keys', () => {
  expect(latinKeys('애찯ㄱ ㄴㄷㄱ퍛ㄷ ㅣㄴ')).toBe('docker service ls');
  expect(latinKeys('ls -l')).toBe('ls -l');
});

test('a push without a login names the registry', () => {
  const output = 'The push refers to repository [hub:5000/shop]\nno basic auth credentials\n';
  const found = diagnose({ command: 'docker push hub:5000/shop:1', host: 'builder', output });
  expect(found?.message.en).toContain('`docker login hub:5000`');
});

test.each(engines)(
  'after a login on Engine %i, whatever starts tasks without passing it on names the flag',
  async (engine) => {
    const header = headerOf({ ...topologyOf({ nodes: 1, managers: 1, swarm: true }), engine }, 'login');
    const own = createLab({ ...header, own: { logins: { 'registry.acme.io': 'ci:s3cret' } } });
    const tipFor = async (command: string) => {
      const { stdout, stderr } = await runCommand(own, 'swarm-manager', command);
      return diagnose({ command, host: 'swarm-manager', output: stdout + stderr }, own.view())?.message.en ?? '';
    };
    const image = 'registry.acme.io/shop:1';
    await tipFor(`docker login -u ci -p s3cret registry.acme.io; docker pull nginx; docker tag nginx ${image}`);
    await tipFor(`docker push ${image}; docker rmi ${image}; echo "services: {web: {image: '${image}'}}" > a.yml`);
    // Docker only warns about the image when a deployment updates the service.
    expect(await tipFor('docker stack deploy -c a.yml shop')).toBe('');
    for (const command of [
      'docker stack deploy -c a.yml shop; sleep 5',
      'docker stack ps shop',
      'docker service ps shop_web',
      `docker service create -d --name other ${image}`,
      // Client 29 doesn't ask the registry during an update, so it has no warning to print.
      `docker service update -d --image ${image}.1 other${engine === 29 ? '; sleep 5; docker service ps other' : ''}`,
    ])
      expect(await tipFor(command), command).toContain('`--with-registry-auth`');
    expect(await tipFor('docker stack deploy --with-registry-auth -c a.yml shop')).not.toContain(
      '--with-registry-auth',
    );
  },
);
