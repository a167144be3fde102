import { releaseBroken } from './broken.ts';
import { deploy, nextRelease } from './deploy.ts';
import { findingsIn } from './findings/of-scene.ts';
import { withFixes } from './fixes/index.ts';
import { excerptOf } from './hiding/stack-file.ts';
import { lose, nodesOf, type StackNode } from './losses.ts';
import { observeNextRelease } from './observations.ts';
import { Scene } from './scene.ts';
import { contentOf } from './stack-content.ts';
import type { Facts, Finding, Loss, NotUp, Rehearsal, RehearsalInput } from './types.ts';
import { unknownsOf } from './unknowns.ts';
import { verdictOf } from './verdict.ts';
import { assumptionsOf, untriedOf } from './words.ts';

/** The most nodes whose loss is tried, one after the other. */
export const mostLosses = 7;

/** The loss of each node, those with the most containers first, and at last of the busiest one without a registry. */
async function loseEach(scene: Scene, nodes: readonly StackNode[]): Promise<Loss[]> {
  const losses: Loss[] = [];
  for (const { name } of nodes.slice(0, mostLosses)) losses.push(await lose(scene, name));
  const [busiest] = nodes;
  if (busiest) losses.push(await lose(scene, busiest.name, true));
  return losses;
}

/** A finding with the text of its line. */
function withExcerpt({ input, showValues }: Scene, finding: Finding): Finding {
  const { place } = finding;
  const text = input.stack.files.find(({ name }) => name === place?.file)?.text;
  if (!place || text === undefined) return finding;
  const excerpt = showValues ? text.split('\n')[place.line - 1]?.trim() : excerptOf(text, place.line);
  return excerpt === undefined ? finding : { ...finding, excerpt };
}

/**
 * Deploys a stack in a lab, and tells what changes, how the release goes, and what it costs to lose a node or the
 * registry.
 */
export async function rehearse(input: RehearsalInput): Promise<Rehearsal> {
  const scene = new Scene(input);
  const deployment = await deploy(scene);
  const { stage, deployed, settled, ports } = deployment;
  let { facts: first, observed } = deployment;
  if (ports && !first.release && !input.onlyChanges) {
    first = { ...first, release: await nextRelease(stage, ports) };
    observed = await observeNextRelease(stage, observed, first.deployedAt);
  }
  const nodes = nodesOf(settled, input.name);
  const isTried = first.refusal === undefined && !input.onlyChanges;
  const facts: Facts = {
    ...first,
    broken: isTried ? [...(await releaseBroken(scene, 'exits')), ...(await releaseBroken(scene, 'silent'))] : [],
    losses: isTried ? await loseEach(scene, nodes) : [],
  };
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
    findings: findings.map((finding) => withExcerpt(scene, finding)),
    ...(fix ? { fix } : {}),
    ...(unknowns.length > 0 ? { unknowns } : {}),
    assumptions: assumptionsOf(scene, facts, supplied),
    untried: untriedOf(scene, facts, content, nodes, mostLosses),
    scripts: scene.scripts(facts.changes),
  };
}
