import type { View } from '../../../lab/index.ts';
import { unsettled } from '../../../lab/view/settling.ts';

/** Whether the swarm has nothing left to do: nodes have their roles, and the containers of removed services are gone. */
export const isAtRest = (view: View): boolean =>
  !unsettled(view) &&
  Object.values(view.swarm?.nodes ?? {}).every(
    ({ role, desiredRole, reachability }) => role === desiredRole && (role === 'worker' || reachability),
  ) &&
  Object.values(view.containers).every(({ taskId }) => !taskId || view.swarm?.tasks[taskId]);
