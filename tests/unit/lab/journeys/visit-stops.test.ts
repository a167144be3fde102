import { expect, test } from 'vitest';
import { Site } from './site.ts';

/** Visitors take a slow way to a proxy, whose two tasks answer alike, so that their requests overlap. */
async function overlappingVisits(): Promise<Site> {
  const site = await Site.create();
  await site.service('web', '--replicas 2 --constraint node.role==manager nginx');
  await site.traefik();
  const { fabric } = site.lab.cluster;
  fabric.impair([fabric.lane('swarm-manager', 'swarm-worker1')], { latency: 700_000 });
  await site.run('curl swarm-worker1:81');
  await site.wait(4, { type: 'visitors', port: 80, hosts: ['swarm-worker1'] });
  return site;
}

test('overlapping visits each stop at the task that answered them', async () => {
  const { visitors, requests } = (await overlappingVisits()).lab.view();
  const answering = requests.flatMap(({ taskId }) => taskId ?? []).slice(0, 4);
  expect(new Set(answering).size).toBe(2);
  expect(visitors!.recent.slice(0, 4).map(({ stops }) => stops[1]?.taskId)).toEqual(answering);
});
