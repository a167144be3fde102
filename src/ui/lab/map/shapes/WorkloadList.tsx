import type { JSX } from 'preact';
import { useRef } from 'preact/hooks';
import { Hex } from '../../../controls/status.tsx';
import { useFoldClock } from '../fold-clock.ts';
import type { Shape } from '../model/picture.ts';
import { grouped } from '../model/seats.ts';
import { symbolOf } from '../model/workloads.ts';
import type { Drawing } from './drawing.ts';
import { useSeats } from './use-seats.ts';
import { WorkloadItem } from './WorkloadItem.tsx';
import * as shapesCss from './shapes.module.css';
import * as workloadMarksCss from './workload-marks.module.css';
import * as css from './workloads.module.css';

interface Props {
  shape: Extract<Shape, { is: 'workloads' }>;
  drawing: Drawing;
  /** Draws the shapes below a workload. */
  draw: (shapes: readonly Shape[]) => JSX.Element;
}

/** A host's tasks and containers, each of which keeps its place until it ends. */
export function WorkloadList({ shape, drawing, draw }: Props): JSX.Element {
  const { view, palette, t } = drawing;
  const now = useFoldClock(view, shape.items);
  const items = grouped(shape.items.filter(({ foldsAt }) => foldsAt > now));
  const list = useRef<HTMLUListElement>(null);
  const seats = useSeats(list, items);
  return (
    <ul class={css.cells} ref={list}>
      {items.length === 0 && <li class="vh">{view.swarm ? t.noTasks : t.noContainers}</li>}
      {seats.map((seat, i) => {
        if (!seat) return <li key={i} class={css.vacant} aria-hidden="true" />;
        const { item, hasLeft } = seat;
        const isRepeat = seats.slice(0, i).some((other) => other?.item.owner === item.owner && !other.hasLeft);
        const isKnown = isRepeat || drawing.specified === item.owner;
        const marks = { 'data-dimmed': item.isDimmed || undefined, 'data-known': isKnown || undefined };
        return hasLeft ? (
          <li key={`${item.id} gone`} class={`${css.figure} ${workloadMarksCss.leaving}`} aria-hidden="true" {...marks}>
            <Hex {...symbolOf(item, palette.of)} look="past" />
            <span class={css.who}>
              <b class="mono">{item.name}</b>
            </span>
          </li>
        ) : (
          <li key={item.id} data-marked={item.tone} {...marks}>
            <WorkloadItem {...{ item, drawing }} />
            {item.below?.length ? <div class={shapesCss.shapeColumn}>{draw(item.below)}</div> : null}
          </li>
        );
      })}
    </ul>
  );
}
