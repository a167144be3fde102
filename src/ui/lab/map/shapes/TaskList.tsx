import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { useFoldClock } from '../fold-clock.ts';
import type { Shape } from '../model/picture.ts';
import { fold, followsReplacement, type TaskRow } from '../model/tasks.ts';
import { PastTasks } from '../PastTasks.tsx';
import { TaskItem } from '../TaskItem.tsx';
import type { Drawing } from './drawing.ts';

interface Props {
  shape: Extract<Shape, { is: 'tasks' }>;
  drawing: Drawing;
  /** Draws the shapes below a task. */
  draw: (shapes: readonly Shape[]) => JSX.Element;
}

/** Tasks, with those that no longer matter folded away. */
export function TaskList({ shape, drawing, draw }: Props): JSX.Element {
  const { view, palette, targets, t, isNew, taskSize } = drawing;
  const { tasks, notes, below, size = taskSize } = shape;
  const [unfolded, setUnfolded] = useState(false);
  const { rows, history } = fold(tasks, useFoldClock(view, tasks));
  const item = (row: TaskRow, above?: TaskRow): JSX.Element => (
    <TaskItem
      key={row.id}
      row={row}
      note={notes?.[row.id]}
      colour={palette.of(row.serviceId)}
      isNew={row.look !== 'past' && isNew(row.id)}
      isReplacedAbove={followsReplacement(row, above)}
      networks={view.swarm?.networks}
      {...{ t, targets }}
    >
      {below?.[row.id] && <div class="shape-column">{draw(below[row.id]!)}</div>}
    </TaskItem>
  );
  return (
    <ul class={`cells ${size}`} data-anchor={shape.id}>
      {rows.map((each, i) => item(each, rows[i - 1]))}
      {history.length > 0 && (
        <li class="past-tasks">
          <PastTasks
            n={history.length}
            open={unfolded}
            onToggle={() => setUnfolded(!unfolded)}
            t={t}
            target={targets.target(`past ${history[0]!.task?.nodeId}`)}
          />
          {unfolded && <ul>{history.map((each) => item(each))}</ul>}
        </li>
      )}
    </ul>
  );
}
