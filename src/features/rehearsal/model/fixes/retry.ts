import { deploy, nextRelease } from '../deploy.ts';
import { findingsIn } from '../findings/of-setup.ts';
import { observeNextRelease } from '../observations.ts';
import { RehearsalSetup } from '../setup.ts';
import { contentOf } from '../stack-content.ts';
import { trialNamed } from '../trials/plan.ts';
import { runTrial, type TrialResult } from '../trials/trial.ts';
import type { Finding, RehearsalInput, TrialName } from '../types.ts';

/** What a rehearsal of edited files has to try, beyond deploying them. */
export interface Checks {
  /** The services to update in the next release, if nothing ran before. */
  readonly updated: readonly string[];
  readonly trials: readonly TrialName[];
}

/** Rehearses edited files with only the given checks, and returns the findings. */
export async function retry(input: RehearsalInput, { updated, trials }: Checks): Promise<readonly Finding[]> {
  const { onChanges: _, ...quiet } = input;
  const setup = new RehearsalSetup(quiet);
  const deployment = await deploy(setup);
  const { stackLab, deployed, start } = deployment;
  let { observed, facts } = deployment;
  const results: TrialResult[] = [];
  if (start) for (const name of trials) results.push(await runTrial(trialNamed(name, start)));
  if (start && !facts.release && updated.length > 0) {
    facts = { ...facts, release: await nextRelease(stackLab, start.ports, updated) };
    observed = await observeNextRelease(stackLab, observed, facts.deployedAt);
  }
  return findingsIn(setup, {
    facts: {
      ...facts,
      broken: results.flatMap(({ broken }) => broken),
      losses: results.flatMap(({ losses }) => losses),
    },
    content: contentOf(deployed.printed, setup.lines),
    deployed,
    observed,
  });
}
