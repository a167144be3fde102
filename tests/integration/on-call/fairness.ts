import { commandOf } from '../../../src/features/on-call/model/setup.ts';
import { incidentFrom } from '../../../src/features/on-call/model/generate.ts';
import type { IncidentId } from '../../../src/features/on-call/model/id.ts';
import type { Fault, Incident } from '../../../src/features/on-call/model/incident.ts';
import { namesOf } from '../../../src/features/on-call/model/names.ts';
import type { IncidentPlan } from '../../../src/features/on-call/model/plan.ts';
import { reportedSymptom } from '../../../src/features/on-call/model/report.ts';
import { brokenAt, healthySeconds } from '../../../src/features/on-call/model/timing.ts';
import type { Command } from '../../../src/lessons/model/schema.ts';
import { IncidentLab, Unfair } from './incident-lab.ts';

/* Proves that an incident is fair. Each claim that doesn't hold throws `Unfair`. */

/** Virtual seconds for which doing nothing must not help, and within which a repair must. */
const waitingSeconds = { eachIncident: 120, eachCause: 900 };
const recoverySeconds = 240;

function ordersOf<T>(items: readonly T[]): T[][] {
  if (items.length <= 1) return [[...items]];
  return items.flatMap((item, i) => ordersOf(items.toSpliced(i, 1)).map((rest) => [item, ...rest]));
}

/** The users were served until the faults began, and now run into what the message says. */
async function checkSymptom(lab: IncidentLab, id: IncidentId, { app, causes }: IncidentPlan): Promise<void> {
  const traffic = lab.view.traffic!;
  if (traffic.periods.some(({ from, failed }) => failed > 0 && from + 5_000_000 <= brokenAt(traffic)))
    throw new Unfair('requests fail before the faults begin');
  const { requests, failed, kinds, paths } = await lab.watchTraffic(healthySeconds);
  const seen = `${failed} of ${requests} requests fail (${[...kinds].join(', ')})`;
  if (failed < requests / 10) throw new Unfair(`the symptom is too faint: ${seen}`);
  const symptom = reportedSymptom(
    id,
    causes.map((cause) => cause.details(app)),
  );
  if (symptom && (!kinds.has(symptom.failure) || (symptom.extent === 'all') !== (failed === requests)))
    throw new Unfair(`the message says "${symptom.failure}" for ${symptom.extent} requests, but ${seen}`);
  if (symptom?.isOnlyRecords && paths.has('/')) throw new Unfair('the message says that the front page works');
}

/** Runs the diagnosis, and returns whether its last command printed the evidence. */
async function showsEvidence(lab: IncidentLab, { diagnosis, evidence }: Fault): Promise<boolean> {
  let output = '';
  for (const command of diagnosis) ({ output } = await lab.run(command));
  return output.split('\n').some((line) => evidence.test(line));
}

async function repair(lab: IncidentLab, commands: readonly Required<Command>[]): Promise<void> {
  for (const command of commands) {
    const { exit, output } = await lab.run(command);
    if (exit !== 0) throw new Unfair(`\`${command.line}\` exits with ${exit}: ${output}`);
  }
}

async function expectRecovery(lab: IncidentLab, after: string): Promise<void> {
  if (!(await lab.isResolvedWithin(recoverySeconds))) throw new Unfair(`not resolved after ${after}: ${lab.unmet}`);
  const { failed } = await lab.watchTraffic(15);
  if (failed > 0) throw new Unfair(`requests fail again after ${after}`);
}

/**
 * Waiting doesn't help. Then each fault can be seen from a terminal, at the latest once those in front of it are repaired.
 */
async function proveSlowSolution(incident: Incident, plan: IncidentPlan): Promise<void> {
  const lab = await IncidentLab.open(incident);
  await checkSymptom(lab, incident.id, plan);
  if (await lab.isResolvedWithin(waitingSeconds.eachIncident)) throw new Unfair('waiting resolves it');
  await checkSymptom(lab, incident.id, plan);
  for (const [i, fault] of incident.faults.entries()) {
    // A deployment may undo more than one fault.
    if (i > 0 && (await lab.isResolvedWithin(60))) return;
    if (!(await showsEvidence(lab, fault))) throw new Unfair(`the diagnosis of ${fault.cause} shows no evidence`);
    await repair(lab, fault.repairs[0].commands);
  }
  await expectRecovery(lab, 'the repairs, one at a time');
}

/** Removing the services that lack tasks, or else the web service, is no way out. */
async function proveRemovalFails(incident: Incident, { app }: IncidentPlan): Promise<void> {
  const lab = await IncidentLab.open(incident);
  const [first] = incident.faults;
  if (!(await showsEvidence(lab, first)))
    throw new Unfair(`${first.cause} shows no evidence when the learner is paged`);
  const short = Object.values(lab.view.swarm?.services ?? {}).filter(({ running, desired }) => running < desired);
  const names = short.map(({ name }) => name).filter((name) => name.startsWith(`${app.name}_`));
  const removed = names.length > 0 ? names.join(' ') : `${app.name}_${app.services.web}`;
  await lab.run({ host: 'swarm-manager', line: `docker service rm ${removed}` });
  if (await lab.isResolvedWithin(healthySeconds + 10)) throw new Unfair(`removing ${removed} resolves it`);
}

/** Proves the claims for one incident. Of each fault's repairs, the seed and the order choose one. */
export async function proveIncident(id: IncidentId, plan: IncidentPlan): Promise<void> {
  const incident = incidentFrom(id, plan);
  await proveSlowSolution(incident, plan);
  await proveRemovalFails(incident, plan);
  for (const [n, order] of ordersOf(incident.faults).entries()) {
    const lab = await IncidentLab.open(incident);
    for (const { repairs } of order) await repair(lab, repairs[(id.seed + n) % repairs.length]!.commands);
    await expectRecovery(lab, `repairing ${order.map(({ cause }) => cause).join(', then ')}`);
  }
}

/** For a plan with one cause: a long wait doesn't help, every repair and workaround passes, and a healthy system shows no evidence. */
export async function proveOtherRepairs(id: IncidentId, plan: IncidentPlan): Promise<void> {
  const incident = incidentFrom(id, plan);
  const [fault] = incident.faults;
  const names = namesOf(plan.app, plan.dbHost);
  const { workarounds } = plan.causes[0]!.details(plan.app);
  const ways = [
    ...fault.repairs.slice(1).map(({ commands }) => commands),
    ...workarounds.map((lines) => lines.map((line) => commandOf(line, names))),
  ];
  for (const commands of ways) {
    const lab = await IncidentLab.open(incident);
    await repair(lab, commands);
    await expectRecovery(lab, commands.map(({ line }) => `\`${line}\``).join(', '));
  }
  const neglected = await IncidentLab.open(incident);
  if (await neglected.isResolvedWithin(waitingSeconds.eachCause)) throw new Unfair('a long wait resolves it');
  const unbroken = await IncidentLab.open(incident, { injects: false });
  if (await showsEvidence(unbroken, fault)) throw new Unfair('the evidence is there before the fault');
}
