import type { View } from '../../lab/index.ts';

/* Views without what the learner has to find out in the terminal. */

/** Hides why tasks wait or have ended. */
export function withoutTaskErrors(view: View): View {
  const { swarm } = view;
  if (!swarm) return view;
  const tasks = Object.fromEntries(Object.entries(swarm.tasks).map(([id, task]) => [id, { ...task, error: '' }]));
  return { ...view, swarm: { ...swarm, tasks } };
}
