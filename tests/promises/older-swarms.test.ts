import { expect, test } from 'vitest';
import { emulatorVersion } from '../../src/lab/index.ts';
import { mayLoseMarks } from '../../src/lab/script/header.ts';
import { createLab, replayLab } from '../../src/library/index.ts';

async function succeeds(emulator: string, line: string): Promise<boolean> {
  const script = createLab({ nodes: 2 }).script();
  const lab = await replayLab({ ...script, header: { ...script.header, emulator } });
  return (await lab.run(line)).exitCode === 0;
}

test.each([
  [
    'an update strands a pending task at once',
    `docker service create -d --name a --constraint node.labels.a==a nginx; sleep 2; docker service update -d a; sleep 2
    docker node update --label-add a=a swarm-manager; sleep 20; docker service ls | grep 0/1`,
  ],
  [
    'a new ingress network reaches a node without tasks',
    `yes | docker network rm ingress; sleep 5; docker network create -d overlay --ingress ingress; sleep 5
    ssh swarm-worker1 docker network ls | grep ingress`,
  ],
  [
    "a task's container can be connected to a network that its node doesn't use",
    `docker network create -d overlay --attachable open; docker service create --mode global nginx
    docker network connect open $(docker ps -q)`,
  ],
  [
    'Compose starts a service with a log driver that the host lacks',
    `echo 'services: {web: {image: nginx, logging: {driver: loki}}}' > compose.yml; docker compose up -d`,
  ],
  [
    'Compose starts a service with an undefined volume, an invalid size and an empty second document',
    `printf 'services: {web: {image: nginx, volumes: ["data:/d"], mem_limit: lots}}\\n---' > compose.yml; docker compose up -d`,
  ],
  [
    'Compose keeps the quotes in an env file, and the operators in a command',
    `echo 'A="a"' > env; echo 'services: {web: {image: alpine, env_file: env, command: env B=>b}}' > compose.yml
    docker compose run web | grep -c -e '^A="a"' -e '^B=>b' | grep 2`,
  ],
])('only before 0.8.0, %s', async (_, line) => {
  expect([await succeeds('0.7.0', line), await succeeds(emulatorVersion, line)]).toEqual([true, false]);
});

test.each([
  [
    'a new label leaves a task with unsorted mounts running',
    `docker service create --name a --mount src=zz,dst=/z --mount src=aa,dst=/a nginx
    docker service update --label-add a=a a; docker service ps -q a | wc -l | grep -x 1`,
  ],
  [
    'a start-first service on Engine 28 answers after it has gained a port',
    `docker service create --name a -p 80:80 --update-order start-first nginx
    docker service update --publish-add 81:80 a; curl 127.0.0.1:81`,
  ],
])('only before 0.9.0, %s', async (_, line) => {
  expect([await succeeds('0.8.0', line), await succeeds(emulatorVersion, line)]).toEqual([true, false]);
});

test("only before 0.9.0, a web app listens on 8080 whatever its image's port", async () => {
  const script = createLab({ images: { 'team/app': { webApp: { title: 'App' }, port: 3000 } } }).script();
  const lab = await replayLab({ ...script, header: { ...script.header, emulator: '0.8.0' } });
  expect(await lab.run('docker run -d -p 80:8080 team/app; sleep 1; curl -f 127.0.0.1')).toMatchObject({ exitCode: 0 });
});

test('the marks of work from 0.8.0 still stand', () => {
  expect(mayLoseMarks({ ...createLab().script().header, emulator: '0.8.0' })).toBe(false);
});
