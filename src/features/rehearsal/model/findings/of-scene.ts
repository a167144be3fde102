import type { Observations } from '../observations.ts';
import type { Deployed, Scene } from '../scene.ts';
import type { StackContent } from '../stack-content.ts';
import type { Facts } from '../types.ts';
import { findingsOf, type Assessed } from './index.ts';

/** What the lab of the release has shown. */
export interface Evidence {
  readonly facts: Facts;
  readonly content: StackContent;
  readonly deployed: Deployed;
  readonly observed: Observations;
}

/** The findings of a rehearsal. */
export function findingsIn(scene: Scene, { facts, content, deployed, observed }: Evidence): Assessed[] {
  const { input, lines, showValues } = scene;
  return findingsOf({
    facts,
    observed,
    content,
    lines,
    showValues,
    isNameStated: input.isNameStated ?? false,
    files: input.stack.files,
    ...(input.before ? { filesBefore: input.before.files } : {}),
    supplied: [...scene.suppliedBefore, ...deployed.supplied],
    variables: scene.assumedVariables,
    unset: scene.unsetVariables,
    namedVariables: scene.namedVariables,
    standIns: scene.ownImages,
    swarm: !scene.isInvented ? 'imported' : scene.size.hosts > scene.assumptions.hosts ? 'enlarged' : 'sized',
  });
}
