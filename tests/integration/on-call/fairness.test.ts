// @module-tag slow
import { expect, test } from 'vitest';
import type { Cause, CauseDetails } from '../../../src/features/on-call/model/cause.ts';
import { wrongDatabaseHost } from '../../../src/features/on-call/model/causes/wrong-database-host.ts';
import { incidentFrom } from '../../../src/features/on-call/model/generate.ts';
import { shop } from '../../../src/features/on-call/model/apps/shop.ts';
import { chosenCase, seedCase } from './cases.ts';
import { IncidentLab } from './incident-lab.ts';

/* A sample of the proof. `node tests/integration/on-call/run.ts` proves every cause. */

test.each([seedCase(1), seedCase(3, 1), seedCase(4, 1)])('$name is fair', async ({ prove }) => {
  await expect(prove()).resolves.toBeUndefined();
});

const spoiled = (change: Partial<CauseDetails>): Cause => ({
  ...wrongDatabaseHost,
  details: (app) => ({ ...wrongDatabaseHost.details(app), ...change }),
});

test.each<[string, Partial<CauseDetails>]>([
  ['the symptom is too faint', { inject: { commands: ['true'] } }],
  ['the message says', { symptom: { failure: 'refused', extent: 'all' } }],
  ['shows no evidence', { evidence: 'never printed' }],
  ['not resolved after', { repairs: [{ name: { en: '', ko: '' }, commands: ['true'] }] }],
])('the proof fails with "%s" for a cause that is unfair in that way', async (message, change) => {
  await expect(chosenCase([spoiled(change)], shop).prove()).rejects.toThrow(message);
});

async function shopAfter(line: string): Promise<IncidentLab> {
  const { id, plan } = chosenCase([wrongDatabaseHost], shop);
  const lab = await IncidentLab.open(incidentFrom(id, plan));
  expect((await lab.run({ host: 'swarm-manager', line })).exit).toBe(0);
  return lab;
}

test('removing a service and deploying it again correctly is a repair', async () => {
  const lab = await shopAfter(
    'docker service rm shop_api; cd shop; sed -i s/localhost/db/ stack.yml; docker stack deploy -d -c stack.yml shop',
  );
  expect(await lab.isResolvedWithin(120)).toBe(true);
});

test('a page that answers without the data is no repair', async () => {
  const lab = await shopAfter('docker service update -d --env-rm DB_HOST shop_api');
  expect(await lab.isResolvedWithin(120)).toBe(false);
  expect(lab.view.traffic?.lastFailure?.kind).toBe('wrong page');
});

test('serving the users with fewer tasks than usual is not a resolution', async () => {
  const lab = await shopAfter(
    'docker service update -d --env-add DB_HOST=db --replicas 1 shop_api; docker service scale -d shop_proxy=4',
  );
  expect(await lab.isResolvedWithin(120)).toBe(false);
  expect(lab.unmet).toBe('5 of 7 tasks are running.');
});
