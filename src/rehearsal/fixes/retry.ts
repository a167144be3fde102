import { releaseBroken } from '../broken.ts';
import { deploy, nextRelease } from '../deploy.ts';
import { findingsIn } from '../findings/of-scene.ts';
import { lose } from '../losses.ts';
import { observeNextRelease } from '../observations.ts';
import { Scene } from '../scene.ts';
import { contentOf } from '../stack-content.ts';
import type { BrokenRelease, Finding, Loss, RehearsalInput, TrialName } from '../types.ts';

/** What a rehearsal of edited files has to try, beyond deploying them. */
export interface Checks {
  /** The services to update in the next release, if nothing ran before. */
  readonly updated: readonly string[];
  readonly trials: readonly TrialName[];
}

/** Rehearses edited files with only the given checks, and returns the findings. */
export async function retry(input: RehearsalInput, { updated, trials }: Checks): Promise<readonly Finding[]> {
  const { onTrial: _, ...quiet } = input;
  const scene = new Scene(quiet);
  const deployment = await deploy(scene);
  const { stage, deployed, ports } = deployment;
  let { observed, facts } = deployment;
  const [broken, losses]: [BrokenRelease[], Loss[]] = [[], []];
  for (const trial of ports ? trials : [])
    if (trial === 'exits' || trial === 'silent') broken.push(...(await releaseBroken(scene, trial)));
    else losses.push(await lose(scene, trial.replace(/^node /, '')));
  if (ports && !facts.release && updated.length > 0) {
    facts = { ...facts, release: await nextRelease(stage, ports, updated) };
    observed = await observeNextRelease(stage, observed, facts.deployedAt);
  }
  return findingsIn(scene, {
    facts: { ...facts, broken, losses },
    content: contentOf(deployed.printed, scene.lines),
    deployed,
    observed,
  });
}
