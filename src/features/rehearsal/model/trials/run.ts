import type { Script } from '../../../../lab/index.ts';
import { nextRelease, type Deployment } from '../deploy.ts';
import { observeNextRelease, type Observations } from '../observations.ts';
import type { RehearsalSetup } from '../setup.ts';
import type { Facts, TrialName } from '../types.ts';
import type { StackNode } from './losses.ts';
import { numbered, scriptUpTo, trialsOf } from './plan.ts';
import { TrialRunner, type Threads } from './runner.ts';

interface Tried {
  readonly facts: Facts;
  readonly observed: Observations;
  /** The lab of each trial, as the report may contain it. */
  readonly scripts: Record<TrialName, Script>;
}

/** Runs all that follows a deployment: the next release if nothing ran before, and the what-if trials. */
export async function runTrials(
  setup: RehearsalSetup,
  deployment: Deployment,
  nodes: readonly StackNode[],
  threads?: Threads,
): Promise<Tried> {
  const { onlyChanges, onTrial, onProgress } = setup.input;
  const { facts, stackLab, settled, start } = deployment;
  let { observed } = deployment;
  const releaseScript = (): Script => setup.scriptOf(stackLab, facts.changes);
  if (onlyChanges || !start)
    return { facts: { ...facts, broken: [], losses: [] }, observed, scripts: { release: releaseScript() } };

  const trials = trialsOf(start, nodes);
  const total = trials.length + 1;
  let done = facts.release ? 1 : 0;
  const announce = (trial: TrialName): void => onProgress?.({ trial, done, total });
  const runner = new TrialRunner(
    trials,
    ({ name }) => {
      onTrial?.(name);
      announce(name);
    },
    () => void done++,
  );
  if (threads) runner.share(threads, Object.keys(settled.swarm?.tasks ?? {}).length);
  let { release } = facts;
  if (!release) {
    announce('release');
    release = await nextRelease(stackLab, start.ports);
    observed = await observeNextRelease(stackLab, observed, facts.deployedAt);
    done++;
  }
  const results = await runner.finish();

  const script = releaseScript();
  const { header, lines: shared } = scriptUpTo(script, start.at);
  const scripts = results.map(({ name, lines }) => [name, { header, lines: numbered([...shared, ...lines]) }] as const);
  return {
    facts: {
      ...facts,
      release,
      broken: results.flatMap(({ broken }) => broken),
      losses: results.flatMap(({ losses }) => losses),
    },
    observed,
    scripts: { release: script, ...Object.fromEntries(scripts) },
  };
}
