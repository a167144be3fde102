import type { JSX } from 'preact';
import { Hex } from '../../../controls/status.tsx';
import { useStage } from '../../context.tsx';
import type { HostRow } from '../model/hosts.ts';
import type { Drawing } from './drawing.ts';
import * as workloadMarksCss from './workload-marks.module.css';
import * as css from './workloads.module.css';

/** A task that has long left its host's picture comes back while it's pointed at, without moving anything. */
export function PastTask({ row, drawing }: { row: HostRow; drawing: Drawing }): JSX.Element | null {
  const { pointed, clock } = useStage();
  const task = row.tasks.find(({ id }) => id === pointed.value?.key);
  const foldsAt = row.workloads.find(({ id }) => id === task?.id)?.foldsAt ?? 0;
  if (!task || foldsAt > (clock.peek()?.now ?? 0)) return null;
  return (
    <p class={`${css.figure} ${workloadMarksCss.pastTask}`} data-thing="task" data-lit="true">
      <Hex colour={drawing.palette.of(task.serviceId)} label={task.label} look="past" />
      <span class={css.who}>
        <b class="mono">{task.name}</b>
        <span class={css.word}>{task.word}</span>
      </span>
    </p>
  );
}
