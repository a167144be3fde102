import type { JSX } from 'preact';
import { useRef } from 'preact/hooks';
import { useStage } from '../../context.tsx';
import { useFoldClock } from '../fold-clock.ts';
import type { Shape } from '../model/picture.ts';
import { grouped, reseat } from '../model/seats.ts';
import type { Drawing } from './drawing.ts';
import { WorkloadItem } from './WorkloadItem.tsx';

interface Props {
  shape: Extract<Shape, { is: 'workloads' }>;
  drawing: Drawing;
  /** Draws the shapes below a workload. */
  draw: (shapes: readonly Shape[]) => JSX.Element;
}

/** A host's tasks and containers, each of which keeps its place until it ends. */
export function WorkloadList({ shape, drawing, draw }: Props): JSX.Element {
  const { view, t } = drawing;
  const now = useFoldClock(view, shape.items);
  const items = new Map(grouped(shape.items.filter(({ foldsAt }) => foldsAt > now)).map((each) => [each.id, each]));
  const seats = useRef<readonly (string | undefined)[]>([]);
  // A new step closes the gaps, and so does the way to it, which nobody watches.
  const { layoutKey, isReady } = useStage();
  const seated = useRef(layoutKey);
  if (seated.current !== layoutKey || !isReady) seats.current = seats.current.filter((id) => items.has(id ?? ''));
  seats.current = reseat(seats.current, [...items.keys()]);
  seated.current = layoutKey;
  if (items.size === 0) return <p class="no-workloads">{view.swarm ? t.noTasks : t.noContainers}</p>;
  return (
    <ul class="cells">
      {seats.current.map((id, seat) => {
        const item = items.get(id ?? '');
        return item ? (
          <WorkloadItem key={id} {...{ item, drawing }}>
            {item.below?.length ? <div class="shape-column">{draw(item.below)}</div> : null}
          </WorkloadItem>
        ) : (
          <li key={seat} class="vacant" aria-hidden="true" />
        );
      })}
    </ul>
  );
}
