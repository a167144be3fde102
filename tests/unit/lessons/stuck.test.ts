import { expect, test } from 'vitest';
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
  expect(named?.message.en).toContain('Press Ctrl+C');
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
  // An update pauses or rolls back by itself.
  expect(ended('docker service update --image alpine web', 3)).toBeUndefined();
});

test('a task for which there is no node is told after ten seconds', () => {
  const error = 'no suitable node (scheduling constraints not satisfied on 3 nodes)';
  const command = 'docker service create --name web --constraint node.role==boss nginx';
  const found = (createdAt: number) => findStuckCommand(waiting(command, { state: 'pending', error, createdAt }));
  expect(found(0)?.message.en).toContain('docker service ps --no-trunc web');
  expect(found(minute - 1_000_000)).toBeUndefined();
});
