import { expect, test } from 'vitest';
import { advanceTo, createLab, headerOf, runCommand } from '../../../../src/lab/index.ts';
import { second } from '../../../../src/lab/time.ts';
import { stuckService } from '../../../../src/lessons/checks/shared/stuck-services.ts';
import { starts } from '../../../../src/lessons/index.ts';

async function toldAfter(...commands: string[]): Promise<string | undefined> {
  const lab = createLab(headerOf(starts.S3, 'stuck'));
  for (const command of commands) await runCommand(lab, 'swarm-manager', `docker service ${command}`);
  await advanceTo(lab, lab.now + 30 * second);
  return stuckService(lab.view(), 80)?.cause.en;
}

test.each([
  [
    '--constraint node.labels.disk==ssd nginx',
    /^`app` has a task that can't be scheduled: no suitable node \(scheduling/,
  ],
  ['--health-cmd false --health-interval 2s --health-retries 1 nginx', /^`app` keeps failing its health check\.$/],
  ['alpine false', /^`app` keeps failing: task: non-zero exit \(1\)\.$/],
  ["--mode replicated-job --restart-delay 1ms alpine sh -c 'sleep 4; false'", /^`app` keeps failing/],
  ['nginx:nope', /^`app` keeps failing: .*nginx:nope/],
])('a service with %s is told with its cause', async (options, cause) => {
  expect(await toldAfter(`create -d --name app ${options}`)).toMatch(cause);
});

test('services that work, have been repaired or are switched off are left out', async () => {
  const told = await toldAfter(
    'create -q --name fine nginx',
    'create -d --name repaired nginx:nope',
    'create -d --name off alpine false',
    'update -d --image nginx repaired',
    'scale -d off=0',
  );
  expect(told).toBeUndefined();
});

test("of several stuck services, the one with the customers' port is told", async () => {
  const stuck = (name: string, options = ''): string => `create -d --name ${name} ${options} nginx:nope`;
  expect(await toldAfter(stuck('backup'), stuck('proxy', '-p 80:80'), stuck('worker'))).toMatch(/^`proxy`/);
});

test('a service that went down with the only manager is told so', async () => {
  const lab = createLab(headerOf(starts.S3, 'stuck'));
  await runCommand(lab, 'swarm-manager', 'docker service create -q --name app --constraint node.role==manager nginx');
  lab.input({ type: 'power', host: 'swarm-manager', on: false });
  await advanceTo(lab, lab.now + 30 * second);
  expect(stuckService(lab.view(), 80)?.cause.en).toMatch(/^Every task of `app` was on `swarm-manager`/);
});
