// @module-tag slow
import { expect, test } from 'vitest';
import { tickets } from '../../../../../src/features/on-call/model/apps/tickets.ts';
import { wrongDatabaseHost } from '../../../../../src/features/on-call/model/causes/wrong-database-host.ts';
import { addedOutage } from '../../../../../src/features/on-call/model/debrief/added-outage.ts';
import type { ActivityEvent } from '../../../../../src/features/on-call/model/debrief/debrief.ts';
import { incidentFrom } from '../../../../../src/features/on-call/model/generate.ts';
import { openLocalLab } from '../../../../../src/lab/run/local-port.ts';
import { chosenCase } from '../../../../integration/on-call/cases.ts';
import { IncidentLab } from '../../../../integration/on-call/incident-lab.ts';

const second = 1_000_000;
const host = 'swarm-manager';
const { id, plan } = chosenCase([wrongDatabaseHost], tickets);
const stopAll = 'docker service ls -q | xargs docker service rm';

/** With a harmless change at 0:15, and the command at 0:27. Each number is the failures among a period's ten requests. */
async function outageOf(line: string, failures: number[]) {
  const lab = await IncidentLab.open(incidentFrom(id, plan));
  const pagedAt = lab.view.clock.now;
  await lab.watchTraffic(27);
  await lab.run({ host, line });
  const activity = { kind: 'command', at: pagedAt + 15 * second, effect: 'changed', host, text: 'touch a' } as const;
  const event: ActivityEvent = { kind: 'activity', at: activity.at, activity, impact: undefined, revealed: [] };
  const periods = failures.map((failed, i) => ({ from: pagedAt + i * 5 * second, requests: 10, failed }));
  const port = openLocalLab();
  return addedOutage({ events: [event], periods, pagedAt }, lab.script, port).finally(() => port.close());
}

test('an outage is traced to the change that led to it, although the failures then stop', async () => {
  expect(await outageOf(stopAll, [3, 3, 3, 4, 10, 10, 10, 10, 0])).toEqual({
    kind: 'outage',
    changedAt: 27 * second,
    from: 27 * second,
    length: 15 * second,
    before: 0.3,
    during: 1,
  });
});

test("noise, and a fault that gets worse by itself, aren't held against the learner", async () => {
  expect(await outageOf(stopAll, [3, 3, 3, 7, 2, 7, 0])).toBeUndefined();
  expect(await outageOf('docker node update --label-add a=b swarm-worker1', [3, 3, 3, 3, 3, 10, 10])).toBeUndefined();
});
