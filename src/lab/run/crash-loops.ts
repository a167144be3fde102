import type { Patch, TaskView } from '../view/view.ts';

/** More starts than a restart policy usually allows. With Swarm's default delay, they take about a minute. */
const startsOfALoop = 12;

/** The slot that has a new task, or the container that is restarted. */
function startedIn({ path, value }: Patch): string | undefined {
  const [part, name, key] = path;
  if (part === 'containers' && key === 'state' && value === 'restarting') return String(name);
  if (part !== 'swarm' || name !== 'tasks' || path.length !== 3 || !value) return undefined;
  const { serviceId, slot, nodeId } = value as TaskView;
  return `${serviceId}.${slot || nodeId}`;
}

/** Notices when a task or a container starts again and again. */
export class CrashLoops {
  readonly #starts = new Map<string, number>();
  isAnyFound = false;

  note(patches: readonly Patch[]): void {
    for (const name of patches.flatMap((patch) => startedIn(patch) ?? [])) {
      const starts = (this.#starts.get(name) ?? 0) + 1;
      this.#starts.set(name, starts);
      this.isAnyFound ||= starts >= startsOfALoop;
    }
  }
}
