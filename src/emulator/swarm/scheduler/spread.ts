import { groupBy } from '../group.ts';

/** A node, with the number of the service's tasks that it has. Filling the node raises that number. */
interface Member {
  readonly population: number;
}

const populationOf = (members: readonly Member[]): number =>
  members.reduce((sum, { population }) => sum + population, 0);

/** Deals out tasks one by one, each to the group that has the fewest so far. Returns how many each group gets. */
function deal(populations: readonly number[], tasks: number): number[] {
  const totals = [...populations];
  for (let dealt = 0; dealt < tasks; dealt++) totals[totals.indexOf(Math.min(...totals))]!++;
  return totals.map((total, n) => total - populations[n]!);
}

/**
 * Places tasks so that all values of the first label end up with the same number, as far as they have room. The tasks of
 * each value are divided by the next label in the same way. Of equal values, the one with the earliest member goes first.
 *
 * @param fill places up to so many tasks on members that no label tells apart, and returns how many it placed
 * @returns how many tasks were placed
 */
export function spread<M extends Member>(
  members: readonly M[],
  labels: readonly ((member: M) => string)[],
  tasks: number,
  fill: (members: readonly M[], tasks: number) => number,
): number {
  const [label, ...finer] = labels;
  if (!label) return fill(members, tasks);
  let open = [...groupBy(members, label).values()];
  let placed = 0;
  // A group that takes less than its share is full. What it leaves is dealt to the others.
  while (placed < tasks && open.length > 0) {
    const shares = deal(open.map(populationOf), tasks - placed);
    const taken = open.map((group, n) => (shares[n] ? spread(group, finer, shares[n], fill) : 0));
    placed += taken.reduce((sum, count) => sum + count, 0);
    open = open.filter((_, n) => taken[n] === shares[n]);
  }
  return placed;
}
