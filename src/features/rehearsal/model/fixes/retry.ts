import { deploy, nextRelease } from '../deploy.ts';
import { findingsIn } from '../findings/of-scene.ts';
import { observeNextRelease } from '../observations.ts';
import { Scene } from '../scene.ts';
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
  const scene = new Scene(quiet);
  const deployment = await deploy(scene);
  const { stage, deployed, start } = deployment;
  let { observed, facts } = deployment;
  const results: TrialResult[] = [];
  if (start) for (const name of trials) results.push(await runTrial(trialNamed(name, start)));
  if (start && !facts.release && updated.length > 0) {
    facts = { ...facts, release: await nextRelease(stage, start.ports, updated) };
    observed = await observeNextRelease(stage, observed, facts.deployedAt);
  }
  return findingsIn(scene, {
    facts: {
      ...facts,
      broken: results.flatMap(({ broken }) => broken),
      losses: results.flatMap(({ losses }) => losses),
    },
    content: contentOf(deployed.printed, scene.lines),
    deployed,
    observed,
  });
}
