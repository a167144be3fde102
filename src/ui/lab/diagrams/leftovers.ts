import type { Focus, View } from '../../../lab/index.ts';

/**
 * The tasks of a removed service take some seconds to stop. A diagram that is about something else leaves them out, so
 * that a step doesn't open on what its set-up has just cleared away.
 */
export function withoutLeftovers(view: View, focus: Focus): View {
  const { swarm } = view;
  if (!swarm || focus.length === 0) return view;
  const leftovers = new Set<string | undefined>(
    Object.values(swarm.tasks)
      .filter(({ serviceId, serviceName }) => !(serviceId in swarm.services) && !focus.includes(serviceName))
      .map(({ id }) => id),
  );
  if (leftovers.size === 0) return view;
  return {
    ...view,
    swarm: { ...swarm, tasks: Object.fromEntries(Object.entries(swarm.tasks).filter(([id]) => !leftovers.has(id))) },
    containers: Object.fromEntries(Object.entries(view.containers).filter(([, { taskId }]) => !leftovers.has(taskId))),
  };
}
