import { second, type Micros } from '../../../../emulator/sim/index.ts';
import type { Script, ScriptLine, View } from '../../../../lab/index.ts';
import { steady } from '../stack-lab.ts';
import type { StackNode } from './losses.ts';
import type { Start, Trial } from './trial.ts';

/** The most nodes whose loss is tried. */
export const mostLosses = 7;

/** A task that has run for this long is taken to stay up. */
const stable: Micros = 30 * second;

/** The part of a deployment's script that leads to a moment. Visitors change nothing, so their requests are left out. */
export const scriptUpTo = ({ header, lines }: Script, moment: Micros): Script => ({
  header,
  lines: numbered(lines.filter(({ at, input }) => at < moment && input.type !== 'request')),
});

export const numbered = (lines: readonly ScriptLine[]): ScriptLine[] => lines.map((line, seq) => ({ ...line, seq }));

/**
 * When a deployment that never came up as a whole had got as far as it would. The trials start there, instead of
 * replaying the minutes in which the rest kept failing.
 *
 * @param deployedAt when `docker stack deploy` ended
 */
export function lastProgressOf({ swarm, clock }: View, deployedAt: Micros): Micros {
  const starts = Object.values(swarm?.tasks ?? {})
    .filter(({ state, since }) => state === 'running' && clock.now - since >= stable)
    .map(({ since }) => since);
  return Math.min(clock.now, starts.reduce((a, b) => Math.max(a, b), deployedAt) + steady);
}

/** Two broken releases, the loss of each node, and that of the busiest one while the registry is down. */
export function trialsOf(start: Start, nodes: readonly StackNode[]): Trial[] {
  return [
    ...(['exits', 'silent'] as const).map((image) => ({ name: image, start, fault: { image } })),
    ...nodes
      .slice(0, mostLosses)
      .map(({ name }) => ({ name: `node ${name}`, start, fault: { node: name, registry: false } })),
    ...nodes.slice(0, 1).map(({ name }) => ({ name: 'registry', start, fault: { node: name, registry: true } })),
  ];
}
