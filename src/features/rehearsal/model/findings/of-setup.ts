import type { Observations } from '../observations.ts';
import type { Deployed, RehearsalSetup } from '../setup.ts';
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
export function findingsIn(setup: RehearsalSetup, { facts, content, deployed, observed }: Evidence): Assessed[] {
  const { input, lines, showValues } = setup;
  return findingsOf({
    facts,
    observed,
    content,
    lines,
    showValues,
    isNameStated: input.isNameStated ?? false,
    files: input.stack.files,
    ...(input.before ? { filesBefore: input.before.files } : {}),
    supplied: [...setup.suppliedBefore, ...deployed.supplied],
    variables: setup.assumedVariables,
    unset: setup.unsetVariables,
    empty: setup.emptyVariables,
    namedVariables: setup.namedVariables,
    standIns: setup.ownImages,
    swarm: !setup.isInvented ? 'imported' : setup.size.hosts > setup.assumptions.hosts ? 'enlarged' : 'sized',
  });
}
