import { deploy } from './deploy.ts';
import { findingsIn } from './findings/of-scene.ts';
import { withFixes } from './fixes/index.ts';
import { excerptsOf } from './hiding/stack-file.ts';
import { Scene } from './scene.ts';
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
function withExcerpts({ input, showValues }: Scene, findings: readonly Finding[]): Finding[] {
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
  const scene = new Scene(input);
  input.onTrial?.('release');
  const deployment = await deploy(scene);
  const { deployed, settled } = deployment;
  const nodes = nodesOf(settled, input.name);
  const { facts, observed, scripts } = await runTrials(scene, deployment, nodes, threads);
  const content = contentOf(deployed.printed, scene.lines);
  const supplied = [...scene.suppliedBefore, ...deployed.supplied];
  const assessed = findingsIn(scene, { facts, content, deployed, observed });
  const { findings, fix } = await withFixes(scene, assessed, facts.deployedAt);
  const unknowns = unknownsOf(scene, facts, content, deployed.supplied);
  const quoted = ({ service, why }: NotUp): NotUp => ({ service, why: scene.quote(why) });
  return {
    ...facts,
    ...(facts.refusal === undefined ? {} : { refusal: scene.quote(facts.refusal) }),
    notUp: facts.notUp.map(quoted),
    ...(facts.unchecked ? { unchecked: facts.unchecked.map(quoted) } : {}),
    valuesHidden: !scene.showValues,
    verdict: verdictOf(facts, findings),
    findings: withExcerpts(scene, findings),
    ...(fix ? { fix } : {}),
    ...(unknowns.length > 0 ? { unknowns } : {}),
    assumptions: assumptionsOf(scene, facts, supplied),
    untried: untriedOf(scene, facts, content, nodes, mostLosses),
    scripts,
  };
}
