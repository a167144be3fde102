import type { View } from '../../lab/index.ts';
import type { HostRow } from './map/model/hosts.ts';
import type { Workload } from './map/model/workloads.ts';

/* Views without what the learner has to find out in the terminal. */

/** Hides what a challenge is about: why tasks wait or have ended, and the state of links that the learner doesn't know. */
export function withoutCauses(view: View, isLinkKnown: (one: string, other: string) => boolean = () => false): View {
  return {
    ...withoutTaskErrors(view),
    faults: { ...view.faults, links: view.faults.links.filter(({ from, to }) => isLinkKnown(from, to)) },
  };
}

/** Hides why tasks wait or have ended. */
export function withoutTaskErrors(view: View): View {
  const { swarm } = view;
  if (!swarm) return view;
  const tasks = Object.fromEntries(Object.entries(swarm.tasks).map(([id, task]) => [id, { ...task, error: '' }]));
  return { ...view, swarm: { ...swarm, tasks } };
}

/** Hides whether the containers of a host that has gone silent are still running. Without power, that's no secret. */
export const withoutFates = (row: HostRow): HostRow => ({
  ...row,
  workloads: row.workloads.map((each) =>
    each.glyph === 'orphaned' && row.host.powered ? { ...each, look: 'unknown' } : each,
  ),
});

/**
 * Hides a node's availability. If it's Down, or no leader knows its state, this also hides whether it has lost its power,
 * its engine or its cable.
 */
export function withoutTrouble(whole: HostRow): HostRow {
  const row = { ...whole, availability: undefined };
  if (row.status ? row.status.glyph !== 'down' : !row.node) return row;
  const workloads = row.workloads.map((each): Workload =>
    each.glyph === 'orphaned' ? { ...each, look: 'unknown' } : each,
  );
  return { ...row, trouble: undefined, isUnexplained: true, workloads };
}
