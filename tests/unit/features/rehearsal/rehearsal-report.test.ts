// @module-tag slow
import { beforeAll, expect, test } from 'vitest';
import { advanceTo, createLab, runCommand } from '../../../../src/lab/index.ts';
import { rehearse, type Finding, type Rehearsal } from '../../../../src/features/rehearsal/model/index.ts';
import { runRehearsal } from '../../../../src/features/rehearsal/model/rehearse.ts';
import { markdownOf } from '../../../../src/features/rehearsal/model/report/markdown.ts';
import { jsonOf } from '../../../../src/features/rehearsal/model/report/json.ts';
import { chartOf } from '../../../../src/features/rehearsal/ui/state/chart.ts';
import { emptyDraft, taskOf } from '../../../../src/features/rehearsal/ui/state/draft.ts';
import { examples } from '../../../../src/features/rehearsal/ui/state/examples.ts';
import {
  changedLines,
  findingOfTrial,
  groupsOf,
  marksOf,
  splitHeadline,
} from '../../../../src/features/rehearsal/ui/state/findings.ts';
import { replayOf } from '../../../../src/features/rehearsal/ui/state/replay.ts';

const secret = 'hunter2';
let rehearsal: Rehearsal;
let hidden: Rehearsal;

beforeAll(async () => {
  const example = examples.update;
  const stack = example.stack.replace('${LOG_LEVEL}', secret);
  const variables = { ...example.variables, DB_PASSWORD: secret };
  const { files, before = [], ...task } = taskOf({ ...emptyDraft, ...example, stack, variables });
  const reportOf = await runRehearsal({
    ...task,
    stack: { files },
    before: { files: before },
    skipFixes: true,
    showValues: true,
  });
  [rehearsal, hidden] = [reportOf(true), reportOf(false)];
});

const findingAt = (trial: string, service: string): Finding =>
  rehearsal.findings.find((each) => each.service === service && each.moment?.trial.startsWith(trial))!;

/** Plays a finding's lab up to its pause. */
async function watch(finding: Finding, report = rehearsal) {
  const { lab: saved, pauseAt } = replayOf(report, finding)!;
  const lab = createLab(saved.header);
  let printed = '';
  lab.output.subscribe((message) => {
    if (message.type === 'terminal.output') printed += message.data;
  });
  lab.replay(saved.lines);
  await advanceTo(lab, pauseAt);
  return { saved, pauseAt, printed, lab, view: lab.view() };
}

test('the example fails because of api, and the editor marks the changed lines', () => {
  expect(rehearsal.verdict.outcome).toBe('fails');
  const [first] = groupsOf(rehearsal).shown.flat();
  expect(first).toMatchObject({ number: 1, finding: { service: 'api' } });
  const marks = marksOf(rehearsal);
  expect(marks.filter(({ isChanged }) => isChanged).map(({ line }) => line)).toEqual(
    expect.arrayContaining([9, 14, 22]),
  );
  expect(marks.find(({ line }) => line === first!.finding.place!.line)?.findings[0]).toEqual(first);
});

test('findings that differ only in their service share a number, and a refusal folds all but errors', () => {
  const about = (service: string, severity: Finding['severity']): Finding => {
    const text = `${service} stops.`;
    return { kind: 'gap', weight: 'serious', severity, service, what: { en: text, ko: text } };
  };
  const findings = [about('a', 'error'), about('b', 'warning'), about('c', 'warning'), about('d', 'risk')];
  expect(
    groupsOf({ ...rehearsal, findings })
      .shown.flat()
      .map(({ number }) => number),
  ).toEqual([1, 2, 2]);
  expect(groupsOf({ ...rehearsal, findings, refusal: 'no' })).toMatchObject({
    shown: [[{ index: 0 }]],
    more: [[{ number: 2 }, { number: 2 }]],
  });
});

test('the chart has the changed services, the worst first', () => {
  const { lanes, outages, length } = chartOf(rehearsal.release!)!;
  expect(lanes.map(({ service, fewest }) => `${service} ${fewest}`)).toEqual(['api 0', 'web 2']);
  expect(outages.length).toBeGreaterThan(0);
  expect(outages.at(-1)![1]).toBeLessThan(length);
});

test('a cell of the what-if table leads to its finding', () => {
  expect(findingOfTrial(groupsOf(rehearsal), 'db', 'node')?.finding).toBe(findingAt('node', 'db'));
});

test('a watched lab has the real health check and variables', async () => {
  const text = `services:
  web:
    image: nginx:1.27
    environment: [NOTE]
    healthcheck: { test: 'curl -f http://localhost/health', interval: 5s }
`;
  const NOTE = `it's "a"\n\tb!; docker rm \\ $c`;
  const stack = { files: [{ name: 'shop.yml', text }] };
  const options = { showValues: true, onlyChanges: true, skipFixes: true, assumptions: { hosts: 1, managers: 1 } };
  const report = await rehearse({ name: 'shop', stack, variables: { NOTE }, ...options });
  const { printed, lab } = await watch(
    report.findings.find(({ kind }) => kind === 'unhealthy')!,
    report,
  );
  expect(printed).toMatch(/docker stack deploy [^]*Creating service shop_web[^]*Shutdown/);
  const inspect = "docker service inspect -f '{{json .Spec.TaskTemplate.ContainerSpec.Env}}' shop_web";
  expect(JSON.parse((await runCommand(lab, 'swarm-manager', inspect)).stdout)).toEqual([`NOTE=${NOTE}`]);
});

test('a watched release shows its commands and the first failed request, and can go on', async () => {
  const { saved, pauseAt, printed, view } = await watch(findingAt('release', 'api'));
  expect(printed).toMatch(
    /docker stack deploy .*shop\.yml[^]*Updating service shop_api[^]*service ps shop_api[^]*DESIRED STATE/,
  );
  const visits = view.requests.filter(({ from }) => from === 'browser');
  expect(new Set(visits.map(({ port }) => port))).toEqual(new Set([8080]));
  expect(visits.at(-1)?.outcome).not.toBe('answered');
  expect(saved.lines.at(-1)!.at).toBeGreaterThan(pauseAt);
});

test('a watched finding about a port lists the published ports', async () => {
  const { printed } = await watch({ ...findingAt('release', 'api'), kind: 'exposed-port' });
  expect(printed).toContain('*:8080->8080/tcp');
});

test('a watched bad image ends as it did in the trial', async () => {
  const { printed, view } = await watch(findingAt('exits', 'api'));
  expect(printed).toContain('docker service update -d --image busybox');
  expect(Object.values(view.swarm!.services).find(({ name }) => name === 'shop_api')?.update?.state).toBe('paused');
});

test('the page shows a secret, but no export or shared lab contains it', () => {
  expect(JSON.stringify(rehearsal.changes)).toContain(secret);
  expect(markdownOf(hidden, { all: true })).not.toContain(secret);
  const fix = { summary: { en: '', ko: '' }, patch: '', files: [{ name: 'shop.yml', text: secret }] };
  const findings = hidden.findings.map((finding) => ({ ...finding, fix }));
  expect(jsonOf({ ...hidden, findings, fix })).not.toContain(secret);
  expect(JSON.stringify(rehearsal.findings.map((finding) => replayOf(hidden, finding)))).not.toContain(secret);
});

test('a service’s name is never typed as shell code', () => {
  const { lab } = replayOf(rehearsal, { ...findingAt('release', 'api'), service: 'a; reboot' })!;
  expect(JSON.stringify(lab)).not.toContain('reboot');
});

test('a finding’s text and patch are cut down for display', () => {
  expect(splitHeadline('api:1.5 stops. Check it (--hosts). Now.')).toEqual({
    headline: 'api:1.5 stops',
    rest: 'Check it. Now.',
  });
  expect(changedLines('--- a/s.yml\n+++ b/s.yml\n@@ -1,2 +1,3 @@\n   a:\n-    b: 2\n+    b:\n+      - 1\n')).toEqual([
    { sign: '-', text: 'b: 2' },
    { sign: '+', text: 'b:' },
    { sign: '+', text: '  - 1' },
  ]);
});
