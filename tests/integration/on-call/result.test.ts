// @module-tag slow
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { generateIncident, incidentFrom } from '../../../src/features/on-call/model/generate.ts';
import type { Incident } from '../../../src/features/on-call/model/incident.ts';
import { readShiftFile, type ShiftHandIn } from '../../../src/features/on-call/model/shift/hand-in.ts';
import { incidentsOf } from '../../../src/features/on-call/model/shift/incidents.ts';
import { verifyAttempt } from '../../../src/features/on-call/model/shift/verify-attempt.ts';
import { restoreIncident } from '../../../src/features/on-call/ui/state/restore-incident.ts';
import type { Script } from '../../../src/lab/index.ts';
import { openLocalLab } from '../../../src/lab/run/local-port.ts';
import { asText, typedAttempt } from './attempts.ts';
import { catalogue, chosenCase } from './cases.ts';

/* The time of a resolved incident and its side effects, on the learner's page and for the grader. */

const second = 1_000_000;
const { id, plan } = chosenCase(
  catalogue.causes.filter((cause) => cause.id === 'blocked-overlay-port'),
  catalogue.apps.find(({ name }) => name === 'tickets')!,
);
const incident = incidentFrom(id, plan);

function byGrader(script: Script) {
  const port = openLocalLab();
  return verifyAttempt(incident, script, port).finally(() => port.close());
}

async function onPage(of: Incident, lab: string) {
  const { took, sideEffects } = await restoreIncident(of, lab, openLocalLab);
  await sideEffects.run();
  return { seconds: Math.floor(took / second), sideEffects: sideEffects.count };
}

test("the time doesn't depend on how long the repair's test takes", async () => {
  const fast = await typedAttempt(incident, incident.faults[0].repairs[0].commands);
  const mark = fast.lines.at(-1)!;
  const slow = { ...fast, lines: fast.lines.with(-1, { ...mark, at: mark.at + 100 * second }) };
  // The repair works after a second, and then no request may fail for 30.
  const result = { seconds: 31, sideEffects: 0 };
  expect(await byGrader(fast)).toEqual({ verdict: 'resolved', ...result });
  expect(await byGrader(slow)).toEqual({ verdict: 'resolved', ...result });
  expect(await onPage(incident, await asText(slow))).toEqual(result);
});

test('a later command starts the test again, and a careless repair is not clean', async () => {
  const lines = ['iptables -F INPUT', 'sleep 60', 'mkdir -p /srv/files && chmod -R 777 /srv'];
  const script = await typedAttempt(
    incident,
    lines.map((line) => ({ host: 'swarm-worker1', line })),
  );
  const result = { seconds: 64, sideEffects: 2 };
  expect(await byGrader(script)).toEqual({ verdict: 'resolved', ...result });
  expect(await onPage(incident, await asText(script))).toEqual(result);
});

test('an attempt of emulator 0.4.0 opens with the time that it had', async () => {
  const { shift, sections } = readShiftFile(
    readFileSync('tests/promises/stored/shift-hand-in-0.4.0.txt'),
  ) as ShiftHandIn;
  const ended = await restoreIncident(generateIncident(incidentsOf(shift)[1]!), sections[1]!.lab, openLocalLab);
  expect([ended.resolved, Math.floor(ended.took / second), ended.lasted]).toEqual([true, 91, ended.took]);
});
