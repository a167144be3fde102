import { deploy } from './deploy.ts';
import { findingsIn } from './findings/of-setup.ts';
import { withFixes } from './fixes/index.ts';
import { excerptsOf } from './hiding/stack-file.ts';
import { RehearsalSetup } from './setup.ts';
import { contentOf } from './stack-content.ts';
import { nodesOf } from './trials/losses.ts';
import { mostLosses } from './trials/plan.ts';
import { runTrials } from './trials/run.ts';
import type { Threads } from './trials/runner.ts';
import type { Finding, NotUp, Rehearsal, RehearsalInput } from './types.ts';
import { unknownsOf } from './unknowns.ts';
import { verdictOf } from './verdict.ts';
import { assumptionsOf, untriedOf } from './words.ts';

/** Adds the text of its line to each finding. */
function withExcerpts({ input, showValues }: RehearsalSetup, findings: readonly Finding[]): Finding[] {
  const linesOf = (text: string) => new Map(text.split('\n').map((line, i) => [i + 1, line.trim()]));
  const files = new Map(
    input.stack.files.map(({ name, text }) => [name, showValues ? linesOf(text) : excerptsOf(text)]),
  );
  return findings.map((finding) => {
    const excerpt = finding.place && files.get(finding.place.file)?.get(finding.place.line);
    return excerpt === undefined ? finding : { ...finding, excerpt };
  });
}

/**
 * Deploys a stack in a lab, and tells what changes, how the release goes, and what it costs to lose a node or the
 * registry.
 *
 * @param threads lets the trials of a large swarm use further cores
 */
export async function rehearse(input: RehearsalInput, threads?: Threads): Promise<Rehearsal> {
  const setup = new RehearsalSetup(input);
  input.onTrial?.('release');
  const deployment = await deploy(setup);
  const { deployed, settled } = deployment;
  const nodes = nodesOf(settled, input.name);
  const { facts, observed, scripts } = await runTrials(setup, deployment, nodes, threads);
  const content = contentOf(deployed.printed, setup.lines);
  const supplied = [...setup.suppliedBefore, ...deployed.supplied];
  const assessed = findingsIn(setup, { facts, content, deployed, observed });
  const { findings, fix } = await withFixes(setup, assessed, facts.deployedAt);
  const unknowns = unknownsOf(setup, facts, content, deployed.supplied);
  const quoted = ({ service, why }: NotUp): NotUp => ({ service, why: setup.quote(why) });
  return {
    ...facts,
    ...(facts.refusal === undefined ? {} : { refusal: setup.quote(facts.refusal) }),
    notUp: facts.notUp.map(quoted),
    ...(facts.unchecked ? { unchecked: facts.unchecked.map(quoted) } : {}),
    valuesHidden: !setup.showValues,
    verdict: verdictOf(facts, findings),
    findings: withExcerpts(setup, findings),
    ...(fix ? { fix } : {}),
    ...(unknowns.length > 0 ? { unknowns } : {}),
    assumptions: assumptionsOf(setup, facts, supplied),
    untried: untriedOf(setup, facts, content, nodes, mostLosses),
    scripts,
  };
}
