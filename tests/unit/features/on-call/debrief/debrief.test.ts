import { describe, expect, test } from 'vitest';
import { generateIncident } from '../../../../../src/features/on-call/model/generate.ts';
import { incidentStep } from '../../../../../src/features/on-call/model/incident.ts';
import { ActivityLog } from '../../../../../src/features/on-call/model/debrief/activity-log.ts';
import type { Activity } from '../../../../../src/features/on-call/model/debrief/activity.ts';
import { foldLooks, debriefOf } from '../../../../../src/features/on-call/model/debrief/debrief.ts';
import { advanceTo, createLab } from '../../../../../src/lab/index.ts';
import { LocalLab } from '../../../../../src/lessons/run/local-lab.ts';
import { headerFor } from '../../../../../src/lessons/model/starts.ts';
import { walkthroughTo } from '../../../../../src/lessons/run/walkthrough.ts';
import { at, exampleDebrief, ran } from './example.ts';

const restart = 'docker service update --force web';

describe('the impact of a change', () => {
  const impacts = (activities: Activity[], failed: (seconds: number) => number) =>
    exampleDebrief({ activities, failed }).events.flatMap((event) => (event.kind === 'activity' ? [event.impact] : []));

  test.each([
    ['stopped', 0, (t: number) => (t < 130 ? 3 : 0)],
    ['fell', 0.1, (t: number) => (t < 110 ? 3 : 1)],
    ['rose', 1, (t: number) => (t < 110 ? 3 : 10)],
    ['spiked', 0.8, (t: number) => (t >= 105 && t < 120 ? 8 : 3)],
    ['same', 0.4, (t: number) => (t < 110 ? 3 : 4)],
  ])('%s', (trend, after, failed) => {
    expect(impacts([ran(100, restart, { took: 20 })], failed)).toEqual([{ trend, before: 0.3, after, changes: 1 }]);
  });

  test('is shared by changes in quick succession', () => {
    const found = impacts([ran(100, restart), ran(104, restart)], (t) => (t < 100 ? 3 : 0));
    expect(found).toMatchObject([undefined, { trend: 'stopped', changes: 2 }]);
  });

  test('is not credited to a look, a typo, or a change after the failures stopped', () => {
    const activities = [ran(100, restart), ran(102, 'ls'), ran(104, restart, { exit: 1 }), ran(200, restart)];
    const found = impacts(activities, (t) => (t < 110 ? 3 : 0));
    expect(found).toMatchObject([{ trend: 'stopped', changes: 1 }, undefined, undefined, undefined]);
  });

  test('is unknown if the incident ended before it could be measured', () => {
    expect(impacts([ran(390, restart)], (t) => (t < 400 ? 3 : 0))).toEqual([undefined]);
  });
});

test('more than three looks in a row are folded, but never the one that showed the cause', () => {
  const { events } = exampleDebrief({
    activities: Array.from({ length: 10 }, (_, i) => ran(10 * i + 5, 'ls')),
    sightings: [{ activity: 4, at: at(45), line: 'found' }],
    hints: [{ at: at(80), fault: 0, level: 1 }],
  });
  expect(
    foldLooks(events)
      .map(({ kind }) => kind)
      .join(' '),
  ).toBe('broke paged looks activity activity activity activity hint activity activity resolved');
});

test('the shortest path marks the command for each fault that no output showed', () => {
  const sightings = [{ activity: 0, at: at(5), line: 'found' }, undefined];
  const debrief = exampleDebrief({ faults: 2, resolved: false, activities: [ran(5, 'ls')], sightings });
  const missed = debrief.paths.map((steps) => steps.filter(({ wasMissed }) => wasMissed).map(({ purpose }) => purpose));
  expect(missed).toEqual([[], [debrief.incident.faults[1]!.diagnosis.at(-1)!.purpose]]);
  expect(debrief).toMatchObject({ shownAt: undefined, counts: { shown: 1 } });
  expect(debrief.events.at(-1)!.kind).toBe('gaveUp');
});

test('a generated incident, solved from narrow terminals, shows its cause and its repair', async () => {
  const incident = generateIncident({ version: 1, difficulty: 'easy', seed: 1 });
  const lab = createLab(headerFor(incident.lesson), { publishes: false });
  const [local, log] = [new LocalLab(lab), new ActivityLog(incident.faults)];
  lab.output.subscribe((message) => log.receive(message));
  for (const held of local.run(walkthroughTo(incident.lesson, incidentStep, local.view)))
    await advanceTo(held, held.now);
  const [{ diagnosis, repairs, evidence }] = incident.faults;
  for (const { host, line } of [...diagnosis, ...repairs[0].commands]) {
    lab.input({ type: 'terminal.open', terminal: host, host, cols: 40, rows: 20 });
    await advanceTo(lab, lab.now + 100_000);
    lab.input({ type: 'terminal.input', terminal: host, data: `${line}\r` });
    await advanceTo(lab, lab.now + 1_000_000);
    await advanceTo(lab, lab.now + 120_000_000, () => lab.terminals.view()[host]!.idle);
  }
  await advanceTo(lab, lab.now + 240_000_000, () => lab.now > lab.traffic!.view.lastFailure!.at + 30_000_000);
  lab.input({ type: 'mark', name: `goal ${incidentStep}` });
  const events = debriefOf(incident, log.record, lab.view().traffic!)!.events.filter(
    (each) => each.kind === 'activity',
  );
  expect(events.flatMap(({ revealed }) => revealed)).toEqual([
    { fault: 0, line: expect.stringMatching(evidence) as string },
  ]);
  expect(events.flatMap(({ impact }) => impact?.trend ?? [])).toContain('stopped');
});
