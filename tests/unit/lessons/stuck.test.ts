import { expect, test } from 'vitest';
import { advanceTo, createLab, headerOf, runCommand, topologyOf } from '../../../src/lab/index.ts';
import { findStuckCommand } from '../../../src/lessons/diagnose/running.ts';
import { answerTo } from './tips.ts';
import { service, task, view } from './views.ts';

/* Commands that wait for tasks which never start. */

const minute = 60_000_000;

const waiting = (running: string, more: Parameters<typeof task>[3]) => ({
  ...view({ services: [service('web')], tasks: [task('web', 1, 'swarm-manager', { upToDate: true, ...more })] }),
  clock: { start: 0, now: minute },
  terminals: { one: { host: 'swarm-manager', running, idle: false, ignoresInput: true } },
});

const missing = { state: 'rejected', error: 'No such image: ngnix:latest', image: 'ngnix:latest' } as const;

test('no cause is named unless the lab is asked', () => {
  const found = findStuckCommand(waiting('docker service create --name web ngnix', missing));
  expect(found?.message.en).toContain('docker service ps --no-trunc web');
  expect(found?.host).toBe('swarm-manager');
  expect(findStuckCommand(waiting('docker service ps web', missing))).toBeUndefined();
});

test("an update with a missing image isn't stuck, because it pauses by itself", () => {
  const now = waiting('docker service update --image ngnix web', missing);
  const update = { state: 'updating', message: '', startedAt: 0, completedAt: undefined } as const;
  const { swarm } = view({ services: [service('web', { update })], tasks: Object.values(now.swarm!.tasks) });
  expect(findStuckCommand(now)).toBeDefined();
  expect(findStuckCommand({ ...now, swarm })).toBeUndefined();
});

test('words in the wrong order are told while the command still waits', () => {
  const shop = { state: 'rejected', error: 'No such image: shop:latest', image: 'shop:latest' } as const;
  const named = findStuckCommand(waiting('docker service create shop --replicas 3 nginx', shop));
  expect(named?.message.en).toContain('Put the name after `--name`');
  expect(named?.message.en).toContain('Press Ctrl+C, remove the service with `docker service rm web`');
  expect(named?.afterwards?.en).toContain('Remove the service with `docker service rm web`');
});

test('so are tasks that end again and again', () => {
  const ended = (command: string, count: number) => {
    const now = waiting(command, {});
    const slots = Array.from({ length: count }, (_, i) =>
      task('web', i, 'swarm-manager', { state: 'failed', upToDate: true }),
    );
    return findStuckCommand({
      ...now,
      ...view({ services: [service('web')], tasks: slots }),
      terminals: now.terminals,
    });
  };
  expect(ended('docker service create --name web nginx --replicas 3', 3)?.message.en).toContain(
    'Put `--replicas` before',
  );
  expect(ended('docker service create --name web alpine', 3)?.question?.about).toBe('task');
  expect(ended('docker service create --name web alpine', 1)).toBeUndefined();
  // The tasks of a job are meant to end.
  const done = Array.from({ length: 3 }, (_, i) =>
    task('web', i, 'swarm-manager', { state: 'complete', upToDate: true }),
  );
  const job = view({ services: [service('web', { mode: 'replicated-job' })], tasks: done });
  const command = 'docker service create --name web --mode replicated-job --replicas 5 alpine';
  expect(findStuckCommand({ ...job, terminals: waiting(command, {}).terminals })).toBeUndefined();
});

test('a task for which there is no node is told after ten seconds', () => {
  const error = 'no suitable node (scheduling constraints not satisfied on 3 nodes)';
  const command = 'docker service create --name web --constraint node.role==boss nginx';
  const found = (createdAt: number) => findStuckCommand(waiting(command, { state: 'pending', error, createdAt }));
  expect(found(0)?.message.en).toContain('docker service ps --no-trunc web');
  expect(found(minute - 1_000_000)).toBeUndefined();
});

/** The tip for a command that is typed in a real lab; undefined if the command ends without one. */
async function tipFor(command: string, before = 'true'): Promise<string | undefined> {
  const lab = createLab(headerOf(topologyOf({ nodes: 2, managers: 1, swarm: true }), 'stuck'));
  await runCommand(lab, 'swarm-manager', before);
  lab.input({ type: 'terminal.open', terminal: 'one', host: 'swarm-manager', cols: 100, rows: 30 });
  lab.input({ type: 'terminal.input', terminal: 'one', data: `${command}\r` });
  for (const end = lab.now + minute; lab.now < end;) {
    await advanceTo(lab, lab.now + 500_000);
    const found = findStuckCommand(lab.view());
    if (found) return findStuckCommand(lab.view(), found.question && (await answerTo(lab, found.question)))?.message.en;
  }
  expect(lab.view().terminals['one']?.idle, 'the command has ended').toBe(true);
  return undefined;
}

const crashing = 'docker service create -d --name web alpine false; sleep 20';
const privateImage = `docker run --rm --entrypoint htpasswd httpd:2 -Bbn kim secret > /root/users
docker run -d -p 5000:5000 -v /root/users:/users -e REGISTRY_AUTH=htpasswd -e REGISTRY_AUTH_HTPASSWD_REALM=lab -e REGISTRY_AUTH_HTPASSWD_PATH=/users registry:2
docker node update --availability drain swarm-worker1; docker pull nginx; docker tag nginx localhost:5000/shop
docker login -u kim -p secret localhost:5000; docker push localhost:5000/shop; docker rmi localhost:5000/shop`;

test.each([
  ['docker service create --name db -e MYSQL_ROOT_PASSWORD_FILE=/nowhere mysql:8.4', 'docker service logs db'],
  ['docker service create alpine', 'docker service logs '],
  ['docker service create --name web ngnix', '`docker service update --image nginx web`'],
  ['sudo docker service create --name web --mode global alpine', 'docker service logs web'],
  ['docker service create --name web --restart-condition none alpine', 'docker service logs web'],
  ['docker service create --name web --mount type=bind,src=/none,dst=/a nginx', 'docker service ps --no-trunc web'],
  // These leave nothing in the logs.
  ['docker service create --name web alpine nothing', 'docker service ps --no-trunc web'],
  ['docker service create --name web --limit-memory 16M alpine tail /dev/zero', 'docker service ps --no-trunc web'],
  ['docker service create --name web localhost:5000/shop', 'connection refused'],
  ['docker service create --name web localhost:5000/shop', 'need a login', privateImage],
  // A missing image that the command doesn't name is left for the learner to find.
  ['docker service scale web=3', 'docker service ps --no-trunc web', 'docker service create -d --name web ngnix'],
  ['docker service scale web=2', 'docker service logs web', crashing],
  ['docker --context default service update --replicas 2 web', 'docker service logs web', crashing],
  [
    'docker stack deploy --detach=false -c a.yml shop',
    'docker service logs shop_web',
    'echo "services: {web: {image: alpine}}" > a.yml',
  ],
])('%s never finishes', async (command, advice, before?: string) => {
  expect(await tipFor(command, before)).toContain(advice);
});

test.each([
  ['docker service create nginx', crashing],
  [
    'docker service update --with-registry-auth web',
    `${privateImage}; docker service create -d --name web localhost:5000/shop; sleep 9`,
  ],
  ['docker service update --image nginx --args "" web', crashing],
  ['docker service update --args false web', 'docker service create --name web --replicas 2 nginx'],
  ['docker service create --name job --mode replicated-job --replicas 4 alpine true', 'true'],
])('%s ends by itself', async (command, before) => expect(await tipFor(command, before)).toBeUndefined());
