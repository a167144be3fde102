import { second } from '../../../emulator/sim/index.ts';
import type { View } from '../../../lab/index.ts';
import { changesOf } from './changes.ts';
import { observeDeployment, problemsOn, unnamedVolumesIn, type Observations } from './observations.ts';
import { answeringPorts, follow } from './release.ts';
import type { RehearsalSetup } from './setup.ts';
import { contentOf, type StackContent } from './stack-content.ts';
import { unsettledIn } from './stack-view.ts';
import type { Deployed, StackLab } from './stack-lab.ts';
import { folder } from './supply/index.ts';
import { lastProgressOf, scriptUpTo } from './trials/plan.ts';
import type { Start } from './trials/trial.ts';
import type { Facts, MissingFile, Release, ServiceChange } from './types.ts';
import { splitFailures } from './unchecked.ts';

const seconds = (time: number): number => Math.round(time / second);

/** An update of some services to another image. It doesn't wait for those that aren't up to begin with. */
export async function nextRelease(
  stackLab: StackLab,
  ports: readonly number[],
  updated: readonly string[],
): Promise<Release> {
  const down = unsettledIn(stackLab.lab.view(), stackLab.name);
  const { result, availability } = await follow(stackLab, ports, async (ask) => {
    for (const service of updated) await stackLab.run(`docker service update -d --force ${stackLab.name}_${service}`);
    return await stackLab.settle(ask, down);
  });
  return { isNext: true, updated, ...(result === undefined ? {} : { took: seconds(result) }), services: availability };
}

/** A deployment that has been watched until it settled. */
export interface Deployment {
  readonly facts: Facts;
  readonly stackLab: StackLab;
  readonly deployed: Deployed;
  /** The deployment of the running version's files, if they were given. */
  readonly running: Deployed | undefined;
  readonly content: StackContent;
  readonly settled: View;
  readonly observed: Observations;
  /** `facts.changes`, with values shown or hidden as another setup says. */
  readonly changesFor: (setup: RehearsalSetup) => ServiceChange[];
  /** Absent if Docker refused the deployment, or a file is missing. */
  readonly start?: Start;
}

function missingIn({ lines }: RehearsalSetup, { missing }: Deployed, running: Deployed | undefined): MissingFile[] {
  const earlier = (running?.missing ?? []).filter(({ name }) => !missing.some((each) => each.name === name));
  return [
    ...missing.map(({ name, kind, keys }) => ({ path: name, kind, place: lines.lineOf(keys) })),
    ...earlier.map(({ name, kind }) => ({ path: name, kind })),
  ];
}

/** Deploys the stack in a new lab, and watches what happens. */
export async function deploy(setup: RehearsalSetup): Promise<Deployment> {
  const { stackLab, running } = await setup.open();
  const { lab, name } = stackLab;
  const problemsBefore = await problemsOn(stackLab, lab.now);
  const before = lab.view();
  const { answering, silent: silentBefore } = await answeringPorts(stackLab);
  const { result, availability } = await follow(stackLab, answering, async (ask) => {
    const deployed = await stackLab.deploy(setup.input.stack, setup.input.prune);
    const after = lab.view();
    const took = deployed.printed === '' ? undefined : await stackLab.settle(ask);
    return { deployed, after, took };
  });
  const { deployed, after, took } = result;
  const { exit, stderr } = deployed.output;
  const settled = lab.view();
  const content = contentOf(deployed.printed, setup.lines);
  const { services = {} } = content;
  const changesFor = (each: RehearsalSetup) =>
    changesOf(name, Object.keys(services), { before, after, settled }, deployed.output, each);
  const nothing = { notUp: [], silentPorts: [], pathlessPorts: [], unnamedVolumes: [], broken: [], losses: [] };
  const missingFiles = missingIn(setup, deployed, running);
  const missing = missingFiles.length > 0 && { missingFiles };
  const facts = { name, ...missing, changes: changesFor(setup), deployedAt: settled.clock.now, ...nothing };
  const refusal = exit === 0 ? undefined : stderr.trim().replaceAll(`${folder}/`, './');
  setup.input.onChanges?.(facts.changes, refusal && setup.quote(refusal));
  const observed = { ...(await observeDeployment(stackLab, before, deployed.output)), problemsBefore, silentBefore };
  const deployment = { stackLab, deployed, running, content, settled, observed, changesFor };
  if (refusal !== undefined) return { ...deployment, facts: { ...facts, refusal } };
  const failures = observed.problems.filter(({ isUp }) => !isUp);
  const { notUp, unchecked } = splitFailures(failures, services, setup.variables.assumed, name, setup.ownImages);
  const ports = await answeringPorts(stackLab);
  const release = { isNext: false, ...(took === undefined ? {} : { took: seconds(took) }), services: availability };
  const at = took === undefined ? lastProgressOf(settled, after.clock.now) : settled.clock.now;
  return {
    ...deployment,
    facts: {
      ...facts,
      ...(took === undefined ? {} : { upAfter: seconds(took) }),
      notUp,
      ...(unchecked.length > 0 ? { unchecked } : {}),
      silentPorts: ports.silent,
      pathlessPorts: [...ports.statuses].flatMap(([port, status]) => (status >= 400 && status < 500 ? port : [])),
      unnamedVolumes: unnamedVolumesIn(observed.deployed),
      ...(observed.before.size > 0 ? { release } : {}),
    },
    observed: { ...observed, statuses: ports.statuses },
    ...(!missing && { start: { stack: name, script: scriptUpTo(lab.script(), at), at, ports: ports.answering } }),
  };
}
