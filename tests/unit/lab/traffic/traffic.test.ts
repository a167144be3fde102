import { expect, test } from 'vitest';
import {
  advanceTo,
  apply,
  createLab,
  headerOf,
  runCommand,
  topologyOf,
  type Input,
  type Lab,
} from '../../../../src/lab/index.ts';

const second = 1_000_000;
const header = headerOf(topologyOf({ nodes: 2, managers: 1, swarm: true }), 'traffic');
const users: Input = { type: 'traffic', hosts: ['swarm-manager', 'swarm-worker1'], port: 80, expect: 'web 1.0' };

async function servedLab(image = 'demo/web:1.0'): Promise<Lab> {
  const lab = createLab(header);
  await runCommand(
    lab,
    'swarm-manager',
    `docker service create -q --name web --constraint node.role==manager -p 80:80 ${image}`,
  );
  return lab;
}

const wait = (lab: Lab, seconds: number): Promise<void> => advanceTo(lab, lab.now + seconds * second);

test('users send two requests a second, which are counted but not listed', async () => {
  const lab = await servedLab();
  expect(lab.view()).not.toHaveProperty('traffic');
  const since = lab.now;
  lab.input(users);
  lab.input({ ...users, port: 81 });
  await wait(lab, 11);
  const periods = [since, since + 5 * second].map((from) => ({ from, requests: 10, failed: 0 }));
  expect(lab.view().traffic).toEqual({ since, periods });
  expect(lab.view().requests).toEqual([]);
});

test('skipping time in a lull fails no request', async () => {
  const lab = await servedLab();
  lab.input(users);
  await wait(lab, 2);
  await advanceTo(lab, lab.traffic!.lullAfter(lab.now + 1));
  lab.input({ type: 'skip', span: 1200 * second });
  await wait(lab, 6);
  expect(lab.view().traffic?.periods).toMatchObject([{ from: lab.now - 6 * second + 1, requests: 10, failed: 0 }]);
  expect(lab.view().traffic?.lastFailure).toBeUndefined();
});

test('the requests to a host without power time out', async () => {
  const lab = await servedLab();
  lab.input(users);
  lab.input({ type: 'power', host: 'swarm-worker1', on: false });
  await wait(lab, 21);
  expect(lab.view().traffic?.periods.at(-1)).toMatchObject({ requests: 10, failed: 5 });
  expect(lab.view().traffic?.lastFailure).toMatchObject({ kind: 'timed out', url: 'http://192.168.99.102:80/' });
});

test.each([
  ['wrong page', 'demo/web:1.1', 80],
  ['error', 'demo/api:1', 80],
  ['refused', 'demo/web:1.0', 81],
])('a request fails as "%s"', async (kind, image, port) => {
  const lab = await servedLab(image);
  lab.input({ ...users, port });
  await wait(lab, 6);
  expect(lab.view().traffic?.lastFailure?.kind).toBe(kind);
});

test('patches and a replay give the same traffic', async () => {
  const lab = await servedLab();
  let patched = lab.view();
  lab.output.subscribe((message) => {
    if (message.type === 'patch') patched = apply(patched, message.patches);
  });
  lab.input({ ...users, port: 81 });
  await wait(lab, 12);
  const copy = lab.blankCopy();
  copy.replay(lab.script().lines);
  await advanceTo(copy, lab.now);
  expect(lab.view().traffic?.periods).toHaveLength(2);
  expect([patched.traffic, copy.view().traffic]).toEqual([lab.view().traffic, lab.view().traffic]);
});
