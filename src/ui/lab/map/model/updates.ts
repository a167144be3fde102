import type { ServiceView, TaskView, View } from '../../../../lab/index.ts';
import { imageName, isUpdating } from './services.ts';

/** An update under way, as the map shows it above the hosts. */
export interface UpdateRow {
  service: ServiceView;
  from: string;
  to: string;
  state: string;
  /** The number of slots whose new task runs, of those whose new task is starting, and of those that wait for a node. */
  done: number;
  starting: number;
  pending: number;
  all: number;
  slots: { label: string; stage: Stage; failed: boolean }[];
}

/** How far the update of a slot has come. `ended`: its new task has stopped, and there is no other yet. */
type Stage = 'old' | 'pending' | 'starting' | 'done' | 'ended';

function stageOf({ upToDate, state }: TaskView): Stage {
  if (!upToDate) return 'old';
  if (state === 'running') return 'done';
  if (['new', 'allocated', 'pending'].includes(state)) return 'pending';
  return ['assigned', 'accepted', 'preparing', 'ready', 'starting'].includes(state) ? 'starting' : 'ended';
}

const failedStates = new Set(['failed', 'rejected']);
const image = (spec: ServiceView['spec'] | undefined): string =>
  imageName(spec?.TaskTemplate.ContainerSpec?.Image ?? '');

/** The updates under way. A slot is old until its newest task has the current spec, and done once that runs. */
export function updateRows(view: View): UpdateRow[] {
  return Object.values(view.swarm?.services ?? {})
    .filter(isUpdating)
    .map((service) => {
      const bySlot = new Map<string, { slot: number; stage: Stage; failed: boolean; at: number }>();
      for (const task of Object.values(view.swarm?.tasks ?? {})) {
        if (task.serviceId !== service.id) continue;
        const key = task.slot === 0 ? task.nodeId : String(task.slot);
        const newest = bySlot.get(key);
        const failed = (newest?.failed ?? false) || (task.upToDate && failedStates.has(task.state));
        if (!newest || task.createdAt > newest.at)
          bySlot.set(key, { slot: task.slot, stage: stageOf(task), failed, at: task.createdAt });
        else newest.failed = failed;
      }
      const slots = [...bySlot.values()].sort((a, b) => a.slot - b.slot);
      const count = (wanted: Stage): number => slots.filter(({ stage }) => stage === wanted).length;
      return {
        service,
        from: image(service.previousSpec),
        to: image(service.spec),
        state: service.update!.state,
        done: count('done'),
        starting: count('starting'),
        pending: count('pending'),
        all: slots.length,
        slots: slots.map(({ slot, stage, failed }) => ({ label: slot === 0 ? '' : String(slot), stage, failed })),
      };
    });
}
