import { expect, test } from 'vitest';
import { advanceTo, createLab, headerOf, runCommand, topologyOf } from '../../../src/lab/index.ts';
import { findStuckCommand } from '../../../src/lessons/diagnose/running.ts';
import { service, task, view } from './views.ts';

/* Commands that wait for tasks which never start. */

const minute = 60_000_000;

const waiting = (running: string, more: Parameters<typeof task>[3]) => ({
  ...view({ services: [service('web')], tasks: [task('web', 1, 'swarm-manager', { upToDate: true, ...more })] }),
  clock: { start: 0, now: minute },
  terminals: { one: { host: 'swarm-manager', running, idle: false } },
});

const missing = { state: 'rejected', error: 'No such image: ngnix:latest', image: 'ngnix:latest' } as const;

test('a missing image is named, with the one that was meant', () => {
  const found = findStuckCommand(waiting('docker service create --name web ngnix', missing));
  expect(found?.message.en).toContain('Did you mean nginx?');
  expect(found?.host).toBe('swarm-manager');
  expect(findStuckCommand(waiting('docker service ps web', missing))).toBeUndefined();
});

test('an image that the registry has, but gives to no node, is not called missing', () => {
  const image = 'hub:5000/shop:1@sha256:576798e2cb61';
  const refused = { state: 'rejected', error: `No such image: ${image}`, image } as const;
  const found = findStuckCommand(waiting('docker service create --name web hub:5000/shop:1', refused));
  expect(found?.message.en).toContain("The nodes can't pull `hub:5000/shop:1`");
  expect(found?.message.en).toContain('--with-registry-auth');
});

test('a missing image that the command does not name is left to find out', () => {
  const found = findStuckCommand(waiting('docker service update --force web', missing));
  expect(found?.message.en).toContain('docker service ps --no-trunc web');
  expect(found?.message.en).not.toContain('ngnix');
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
  expect(ended('docker service create --name web alpine', 3)?.message.en).toContain('docker service logs web');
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
    if (found) return found.message.en;
  }
  expect(lab.view().terminals['one']?.idle, 'the command has ended').toBe(true);
  return undefined;
}

const crashing = 'docker service create -d --name web alpine false; sleep 20';

test.each([
  ['docker service create --name db -e MYSQL_ROOT_PASSWORD_FILE=/nowhere mysql:8.4', 'docker service logs db'],
  ['docker service create alpine', 'docker service logs '],
  ['docker service create --name web ngnix', '`docker service update --image nginx web`'],
  ['sudo docker service create --name web --mode global alpine', 'docker service logs web'],
  ['docker service create --name web --restart-condition none alpine', 'docker service logs web'],
  ['docker service create --name web --mount type=bind,src=/none,dst=/a nginx', 'docker service ps --no-trunc web'],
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
  ['docker service update --image nginx --args "" web', crashing],
  ['docker service update --args false web', 'docker service create --name web --replicas 2 nginx'],
  ['docker service create --name job --mode replicated-job --replicas 4 alpine true', 'true'],
])('%s ends by itself', async (command, before) => expect(await tipFor(command, before)).toBeUndefined());
