import { second } from '../emulator/sim/index.ts';
import type { View } from '../lab/index.ts';
import { releaseBroken } from './broken.ts';
import { changesOf } from './changes.ts';
import { findingsOf } from './findings/index.ts';
import { excerptOf } from './hiding/stack-file.ts';
import { lose, nodesOf, type StackNode } from './losses.ts';
import { answeringPorts, follow } from './release.ts';
import { limit, Scene, type Deployed } from './scene.ts';
import { contentOf } from './stack-content.ts';
import { isUnnamed, mountsOf, servicesOf, type Stage } from './stage.ts';
import { folder } from './supply/index.ts';
import { lastWord, notUp } from './standing.ts';
import type { Facts, Finding, Loss, NotUp, Rehearsal, RehearsalInput, Release } from './types.ts';
import { splitFailures, type Failure } from './unchecked.ts';
import { unknownsOf } from './unknowns.ts';
import { verdictOf } from './verdict.ts';
import { visitEvery } from './visitors.ts';
import { assumptionsOf, untriedOf } from './words.ts';

/** The most nodes whose loss is tried, one after the other. */
export const mostLosses = 7;

const seconds = (time: number): number => Math.round(time / second);

/** The services that are not up, with the last error of each. */
async function behind(stage: Stage): Promise<Failure[]> {
  const run = (line: string) => stage.run(line);
  const found: Failure[] = [];
  for (const name of await notUp(run)) {
    if (!name.startsWith(`${stage.name}_`)) continue;
    const why = (await lastWord(stage.lab, run, name)).slice(name.length + 2);
    const { stdout: log } = await run(`docker service logs --raw ${name} 2>&1`);
    found.push({ service: name.slice(stage.name.length + 1), why, log });
  }
  return found;
}

/** The folders of a stack's containers with volumes that only one container has. */
const unnamedVolumes = (view: View, stack: string): Facts['unnamedVolumes'] =>
  [...servicesOf(view, stack)].flatMap(([service, { id }]) => {
    const mounts = mountsOf(view, id).filter(({ Type, Name = '' }) => Type === 'volume' && isUnnamed(Name));
    return [...new Set(mounts.map(({ Destination }) => Destination))].map((path) => ({ service, path }));
  });

/** An update of all services to another image. */
async function nextRelease(stage: Stage, ports: readonly number[]): Promise<Release> {
  const names = [...servicesOf(stage.lab.view(), stage.name).values()].map(({ name }) => name);
  const { result, courses } = await follow(stage, ports, async (ask) => {
    for (const name of names) await stage.run(`docker service update -d --force ${name}`);
    return await stage.settle(limit, visitEvery, ask);
  });
  return { isNext: true, ...(result === undefined ? {} : { took: seconds(result) }), services: courses };
}

/** The loss of each node, those with the most containers first, and at last of the busiest one without a registry. */
async function loseEach(scene: Scene, nodes: readonly StackNode[]): Promise<Loss[]> {
  const losses: Loss[] = [];
  for (const { name } of nodes.slice(0, mostLosses)) losses.push(await lose(scene, name));
  const [busiest] = nodes;
  if (busiest) losses.push(await lose(scene, busiest.name, true));
  return losses;
}

/** The deployment itself, and the next one if nothing ran before. */
async function deployOnce(scene: Scene): Promise<{
  readonly facts: Omit<Facts, 'broken' | 'losses'>;
  readonly deployed: Deployed;
  readonly settled: View;
}> {
  const stage = await scene.open('release');
  const { lab, name } = stage;
  const before = lab.view();
  const ran = servicesOf(before, name).size > 0;
  const { answering } = await answeringPorts(stage);
  const { result, courses } = await follow(stage, answering, async (ask) => {
    const deployed = await scene.deploy(stage);
    const after = lab.view();
    const took = deployed.refusal === undefined ? await stage.settle(limit, visitEvery, ask) : undefined;
    return { deployed, after, took };
  });
  const { deployed, after, took } = result;
  const settled = lab.view();
  const { services = {} } = contentOf(deployed.printed, scene.lines);
  const names = Object.keys(services);
  const changes = changesOf(name, names, { before, after, settled }, deployed.output, scene);
  const error = deployed.refusal ?? (deployed.output.exit === 0 ? undefined : deployed.output.stderr.trim());
  const refusal = error?.replaceAll(`${folder}/`, './');
  const facts = { name, ...(refusal === undefined ? {} : { refusal }), changes, deployedAt: settled.clock.now };
  if (refusal !== undefined)
    return {
      facts: { ...facts, notUp: [], silentPorts: [], pathlessPorts: [], unnamedVolumes: [] },
      deployed,
      settled,
    };
  // The next release would replace the tasks that tell why.
  const failures = took === undefined ? await behind(stage) : [];
  const { notUp: late, unchecked } = splitFailures(failures, services, scene.assumedVariables, name, scene.ownImages);
  const ports = await answeringPorts(stage);
  const release: Release | undefined = ran
    ? { isNext: false, ...(took === undefined ? {} : { took: seconds(took) }), services: courses }
    : scene.input.onlyChanges
      ? undefined
      : await nextRelease(stage, ports.answering);
  return {
    facts: {
      ...facts,
      ...(took === undefined ? {} : { upAfter: seconds(took) }),
      notUp: late,
      ...(unchecked.length > 0 ? { unchecked } : {}),
      silentPorts: ports.silent,
      pathlessPorts: ports.pathless,
      unnamedVolumes: unnamedVolumes(settled, name),
      ...(release ? { release } : {}),
    },
    deployed,
    settled,
  };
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
  const { facts: first, deployed, settled } = await deployOnce(scene);
  const nodes = nodesOf(settled, input.name);
  const isTried = first.refusal === undefined && !input.onlyChanges;
  const facts: Facts = {
    ...first,
    broken: isTried ? [...(await releaseBroken(scene, 'exits')), ...(await releaseBroken(scene, 'silent'))] : [],
    losses: isTried ? await loseEach(scene, nodes) : [],
  };
  const content = contentOf(deployed.printed, scene.lines);
  const supplied = [...scene.suppliedBefore, ...deployed.supplied];
  const { lines, showValues, assumedVariables: variables, unsetVariables: unset } = scene;
  const findings = findingsOf({
    facts,
    content,
    lines,
    files: input.stack.files,
    supplied,
    variables,
    unset,
    showValues,
  });
  const unknowns = unknownsOf(scene, facts, content, deployed.supplied);
  const quoted = ({ service, why }: NotUp): NotUp => ({ service, why: scene.quote(why) });
  return {
    ...facts,
    ...(facts.refusal === undefined ? {} : { refusal: scene.quote(facts.refusal) }),
    notUp: facts.notUp.map(quoted),
    ...(facts.unchecked ? { unchecked: facts.unchecked.map(quoted) } : {}),
    valuesHidden: !showValues,
    verdict: verdictOf(facts, findings),
    findings: findings.map((finding) => withExcerpt(scene, finding)),
    ...(unknowns.length > 0 ? { unknowns } : {}),
    assumptions: assumptionsOf(scene, facts, supplied),
    untried: untriedOf(scene, facts, content, nodes, mostLosses),
    scripts: scene.scripts(facts.changes),
  };
}
