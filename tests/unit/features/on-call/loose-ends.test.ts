// @module-tag slow
import { afterAll, expect, test } from 'vitest';
import { tickets } from '../../../../src/features/on-call/model/apps/tickets.ts';
import { wrongDatabaseHost } from '../../../../src/features/on-call/model/causes/wrong-database-host.ts';
import { incidentFrom } from '../../../../src/features/on-call/model/generate.ts';
import { oddities } from '../../../../src/features/on-call/model/oddities.ts';
import { findLooseEnds, type LooseEnd } from '../../../../src/features/on-call/model/debrief/loose-ends.ts';
import { postMortem } from '../../../../src/features/on-call/ui/debrief/post-mortem.ts';
import { chosenCase } from '../../../integration/on-call/cases.ts';
import { IncidentLab } from '../../../integration/on-call/incident-lab.ts';
import { connect, stopEmulator } from '../../../support/lesson-page/page.ts';
import { exampleDebrief } from './debrief/example.ts';

afterAll(stopEmulator);

const { id, plan } = chosenCase([wrongDatabaseHost], tickets);
const incident = incidentFrom(id, { ...plan, oddities: oddities.filter(({ service }) => service !== undefined) });
const relapse: LooseEnd = { kind: 'relapse', command: 'docker stack deploy -d -c /root/tickets/stack.yml tickets' };
const removed: LooseEnd = { kind: 'removed', service: 'tickets-legacy' };

test.each<[string, LooseEnd[]]>([
  [
    'docker service rm tickets-legacy; docker service scale -d thumbnails=0; docker service rollback -d tickets_web',
    [relapse, removed, { kind: 'scaled', service: 'thumbnails' }],
  ],
  // The deployment restarts the tasks, but that interruption is no relapse.
  [
    'sed -i s/localhost/postgres/ tickets/stack.yml; docker service update -d --env-add DB_HOST=tickets_postgres tickets_web',
    [],
  ],
])('the loose ends after `%s`', async (line, expected) => {
  const lab = await IncidentLab.open(incident);
  await lab.run({ host: 'swarm-manager', line });
  expect(await lab.isResolvedWithin(120)).toBe(true);
  const attempt = { ...lab.script, now: lab.view.clock.now };
  expect(await findLooseEnds({ incident, lab: attempt, resolved: true }, connect())).toEqual(expected);
});

test('the post-mortem lists them', () => {
  const text = postMortem(exampleDebrief({}), { incident: '', lessons: {} }, 'en', [relapse, removed]);
  expect(text).toMatch(/## Side effects and loose ends\n\n- The next deployment .*\n- You removed `tickets-legacy`/);
});
