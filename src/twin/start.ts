import type { Lab } from '../lab/lab.ts';
import { advanceTo } from '../lab/run/pace.ts';

/** The shortest and the longest time that an imported swarm is given to start, in microseconds. */
const [atLeast, atMost] = [10_000_000, 300_000_000];

/** Lets time pass until the tasks of an imported swarm have started. Does nothing in other labs. */
export async function startImportedSwarm(lab: Lab): Promise<void> {
  const { twin, start } = lab.header;
  if (!twin) return;
  const starting = new Set(['new', 'pending', 'assigned', 'accepted', 'preparing', 'ready', 'starting']);
  const isStarting = (): boolean => {
    const tasks = lab.view().swarm?.tasks ?? {};
    return twin.objects.tasks.some(({ ID }) => starting.has(tasks[ID]?.state ?? ''));
  };
  await advanceTo(lab, Math.max(lab.now, start + atLeast));
  while (lab.now < start + atMost && isStarting()) await advanceTo(lab, lab.now + atLeast);
}
