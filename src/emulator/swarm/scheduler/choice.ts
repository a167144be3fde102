import type { Micros } from '../../sim/index.ts';
import type { Task } from '../objects.ts';
import type { Assessment } from '../trace-events.ts';
import type { Site } from './requirements.ts';

/** How a task got its node. */
export interface Choice {
  readonly task: Task;
  readonly chosen: string;
  /** As they were before it was added. */
  readonly nodes: readonly (Assessment & Site)[];
}

/** The latest choice for each service, by its ID. */
export type Choices = ReadonlyMap<string, Choice & { readonly at: Micros }>;

export type Criterion = 'only' | 'spread' | 'in-turn' | 'tie' | 'failures' | 'fewest' | 'least-busy';

/** The criterion by which the chosen node beat its closest rival. */
export function criterionOf(task: Task, nodes: readonly Assessment[], chosen: string): Criterion {
  const winner = nodes.find(({ node }) => node.id === chosen)!;
  const rivals = nodes.filter((each) => each !== winner && each.unmet.length === 0);
  if (rivals.length === 0) return 'only';
  if (task.spec.Placement?.Preferences?.length) return 'spread';
  const deciding = rivals.map(({ ranking }) => ranking.findIndex((value, n) => value !== winner.ranking[n]));
  if (rivals.some(({ ranking }, n) => ranking[deciding[n]!]! < winner.ranking[deciding[n]!]!)) return 'in-turn';
  if (deciding.includes(-1)) return 'tie';
  return (['failures', 'fewest', 'least-busy'] as const)[Math.max(...deciding)]!;
}
