// @module-tag slow
import { expect, test } from 'vitest';
import { advanceTo, createLab, headerOf, runCommand } from '../../../../src/lab/index.ts';
import { second } from '../../../../src/lab/time.ts';
import { starts } from '../../../../src/lessons/model/starts.ts';
import { createTracker } from '../../../../src/lessons/run/tracker.ts';
import { checkOf } from '../../../support/checks.ts';

const loop = (url: string): string =>
  `docker run -d --network app alpine sh -c 'while true; do wget -qO- ${url}; sleep 0.5; done'`;
const careful = (url: string): string =>
  `--update-order start-first --health-cmd 'wget -qO- ${url}' --health-interval 2s --health-start-period 60s`;

test.each([
  ['its health check on localhost', careful('localhost'), 'true', true],
  ['its health check on its own name', careful('$(hostname)'), 'true', true],
  [
    "another service's port 80",
    careful('localhost'),
    `docker service create --network app --name idle alpine sleep 1d; ${loop('idle')}`,
    true,
  ],
  ['a client that calls it by name', '', loop('web'), false],
])('with port 80 published as 80, refusals of %s', async (_, options, more, isMet) => {
  const lab = createLab(headerOf(starts.S3, 'rollout'));
  const run = (command: string) => runCommand(lab, 'swarm-manager', command);
  await run('docker network create -d overlay --attachable app');
  await run(`docker service create --name web --network app -p 80:80 ${options} demo/slow:1; sleep 30; ${more}`);
  if (isMet) lab.input({ type: 'visitors', port: 80 });
  const tracker = createTracker({ checks: [checkOf('{ service: web, zero-downtime: true }')] }, lab.view());
  lab.output.subscribe(({ type }) => type === 'patch' && tracker.update(lab.view()));
  await run('docker service update --force web');
  await advanceTo(lab, lab.now + 5 * second);
  const [verdict] = tracker.update(lab.view()).verdicts;
  expect(verdict!.message?.en ?? 'met').toMatch(isMet ? /^met$/ : /requests failed/);
});
