import type { Script } from '../../../../lab/index.ts';
import { nextRelease, type Deployment } from '../deploy.ts';
import { hasRoute } from '../findings/routes.ts';
import { observeNextRelease } from '../observations.ts';
import type { RehearsalSetup } from '../setup.ts';
import type { TrialName } from '../types.ts';
import { nodesOf } from './losses.ts';
import { numbered, scriptUpTo, trialsOf } from './plan.ts';
import { releasedIn } from './released.ts';
import { isWorthThreads, runAll, type TrialThreads } from './runner.ts';
import type { TrialResult } from './trial.ts';

/** A deployment whose facts include those of the trials. */
export type Tried = Deployment & { readonly results: readonly TrialResult[] };

interface Options {
  readonly threads?: TrialThreads | undefined;
  /** Limits the run to these trials. `release` is the next release. */
  readonly only?: readonly TrialName[];
  /** The services of an earlier run's next release, to repeat it. */
  readonly updated?: readonly string[] | undefined;
}

/** Runs all that follows a deployment: the next release if there is one to try, and the what-if trials. */
export async function runTrials(
  setup: RehearsalSetup,
  deployment: Deployment,
  { threads, only, updated }: Options,
): Promise<Tried> {
  const { input } = setup;
  const { stackLab, settled, start } = deployment;
  let { facts, observed } = deployment;
  if (input.onlyChanges || !start) return { ...deployment, results: [] };
  const trials = trialsOf(start, nodesOf(settled, input.name)).filter(({ name }) => only?.includes(name) ?? true);
  const released = updated ?? releasedIn(setup, deployment);
  const announce = (trial: TrialName, done = 0): void =>
    input.onProgress?.({ trial, done: done + (facts.release ? 1 : 0), total: trials.length + 1 });
  const tasks = Object.keys(settled.swarm?.tasks ?? {}).length;
  // Threads begin during the release, which needs the deployment's own lab.
  const inThreads = threads && isWorthThreads(threads, tasks) ? runAll(trials, announce, threads) : undefined;
  if (released.length > 0 && (only?.includes('release') ?? true)) {
    announce('release');
    facts = { ...facts, release: await nextRelease(stackLab, start.ports, released) };
    observed = { ...observed, next: await observeNextRelease(stackLab, facts.deployedAt) };
  }
  const isRouted = Object.values(deployment.content.services ?? {}).some(({ deploy }) => hasRoute(deploy?.labels));
  if (facts.release && isRouted) facts = { ...facts, release: { ...facts.release, skipsRoutes: true } };
  const results = await (inThreads ?? runAll(trials, announce));
  const [broken, losses] = [results.flatMap((each) => each.broken), results.flatMap((each) => each.losses)];
  return { ...deployment, facts: { ...facts, broken, losses }, observed, results };
}

/** The lab of each trial, given that of the release. */
export function scriptsOf({ start, results }: Tried, release: Script): Record<TrialName, Script> {
  const { header, lines: shared } = scriptUpTo(release, start?.at ?? 0);
  const scripts = results.map(({ name, lines }) => [name, { header, lines: numbered([...shared, ...lines]) }] as const);
  return { release, ...Object.fromEntries(scripts) };
}
