import { useEffect, useRef, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import type { Messages } from '../../words/index.ts';
import type { HostSpec, View } from '../../../lab/index.ts';
import { lazy } from '../../controls/lazy.tsx';
import { LabChart } from './LabChart.tsx';
import { createKeyboardTargets } from './keyboard.ts';
import { hostRows, mostPanels, type HostRow } from './model/hosts.ts';
import { keep } from './model/keep.ts';
import type { Picture, Shape } from './model/picture.ts';
import { plainPicture } from './model/plain-picture.ts';
import type { Palette } from './model/services.ts';
import type { Drawing } from './shapes/drawing.ts';
import { Shapes } from './shapes/Shapes.tsx';
import { StartingHosts } from './StartingHosts.tsx';
import { SteadyHost } from './SteadyHost.tsx';
import { DrillStrip } from './visitors/DrillStrip.tsx';
import { VisitorPaths } from './visitors/VisitorPaths.tsx';
import { VisitorStrip } from './visitors/VisitorStrip.tsx';
import { Wires } from './wires/Wires.tsx';
import * as denseMapCss from './dense/dense-map.module.css';
import * as hostCss from './host.module.css';
import * as machinesCss from './machines.module.css';
import * as css from './map-layout.module.css';
import * as shapesCss from './shapes/shapes.module.css';

const DenseMap = lazy(() => import('./dense/DenseMap.tsx'));

interface Props {
  hosts: readonly HostSpec[];
  /** Absent while the emulator starts. */
  view: View | undefined;
  palette: Palette;
  t: Messages;
  /** What to show of the view. By default, the hosts and their tasks. */
  picture?: Picture | undefined;
  /** The view's hosts, if the caller has them already. */
  rows?: readonly HostRow[] | undefined;
  /** The step of the picture's event that is being played. */
  step?: number | undefined;
}

/** The layout of every picture: the hosts in a row or below each other, with shapes in and around them, and links on top. */
export function MapView({ hosts, view, palette, t, step, ...given }: Props): JSX.Element {
  const [targets] = useState(() => createKeyboardTargets(hosts[0]?.name ?? ''));
  const map = useRef<HTMLDivElement>(null);
  useEffect(() => targets.repair(map.current!));
  // Objects that haven't changed are kept, so that only changed tasks are drawn again.
  const drawn = useRef<Record<string, HostRow['tasks']>>({});
  const rows = (given.rows ?? (view ? hostRows(view, t) : [])).map((row) => ({
    ...row,
    tasks: keep(drawn.current[row.name], row.tasks),
  }));
  drawn.current = Object.fromEntries(rows.map(({ name, tasks }) => [name, tasks]));
  const known = useRef<ReadonlySet<string>>();
  const before = known.current;
  known.current = view && new Set(rows.flatMap(({ workloads }) => workloads.map(({ id }) => id)));
  const isNew = (id: string): boolean => before !== undefined && !before.has(id);
  const count = view ? rows.length : hosts.length;
  const isDense = count > mostPanels;
  const picture = view && !isDense ? (given.picture ?? plainPicture(view, rows, t)) : undefined;
  return (
    // The arrow keys move between the elements inside; the map itself takes no focus.
    // oxlint-disable-next-line jsx-a11y/no-static-element-interactions
    <div
      class={isDense ? `${machinesCss.map} ${denseMapCss.many}` : machinesCss.map}
      style={{ '--n': picture?.closeUp ? 1 : (picture?.columns?.length ?? count) }}
      // With `:has()` instead, the browser would restyle the whole map whenever a task or a dot comes or goes.
      data-banded={(picture?.tiers?.length ?? 1) > 1 || undefined}
      data-arcs={picture?.hasArcs || undefined}
      data-links-above={picture?.hasLinksAbove || undefined}
      data-paths={(picture && hasVisitorPaths(picture, view!)) || undefined}
      ref={map}
      onKeyDown={targets.onKeyDown}
    >
      <h2 class="vh">{t.map}</h2>
      <p class="vh">{t.mapHelp}</p>
      {view?.drill && <DrillStrip drill={view.drill} />}
      {!view ? (
        <StartingHosts {...{ hosts, isDense, t }} />
      ) : picture ? (
        <Drawn
          {...{ picture, rows, step }}
          drawing={{ view, palette, targets, t, isNew, specified: picture.specified }}
        />
      ) : (
        <DenseMap {...{ view, rows, palette, targets, t, isNew }} />
      )}
    </div>
  );
}

function Drawn(props: {
  picture: Picture;
  rows: readonly HostRow[];
  step: number | undefined;
  drawing: Drawing;
}): JSX.Element {
  const { picture, rows, step, drawing } = props;
  const { above = [], below = [], tiers = [{}], columns, frames = [] } = picture;
  const { view, palette, t } = drawing;
  const across = (shapes: readonly Shape[], place: string): JSX.Element | false =>
    shapes.length > 0 && (
      <div class={`${css.across} ${place}`}>
        <Shapes {...{ shapes, drawing }} />
      </div>
    );
  if (picture.chart)
    return (
      <>
        {across(above, css.above)}
        <LabChart chart={picture.chart} {...{ rows, drawing, t }} />
      </>
    );
  const hasPaths = hasVisitorPaths(picture, view);
  const frameOf = (row: HostRow | undefined): number =>
    frames.findIndex(({ hosts }) => hosts.includes(row?.name ?? ''));
  const shown = rows.filter(({ name }) => name === (picture.closeUp ?? name));
  if (frames.length > 1) shown.sort((a, b) => frameOf(a) - frameOf(b));
  return (
    <>
      {hasPaths && across(above, css.above)}
      <VisitorStrip {...{ view, palette, t }} />
      {!hasPaths && across(above, css.above)}
      {columns ? (
        <div class={css.columns} data-graph={picture.isGraph} data-count={columns.length}>
          {columns.map((shapes, i) => (
            <div key={i} class={shapesCss.shapeColumn}>
              <Shapes {...{ shapes, drawing }} />
            </div>
          ))}
        </div>
      ) : (
        <div class={css.yard}>
          {hasPaths && <VisitorPaths {...{ view, hosts: shown, t }} />}
          <div
            class={hostCss.hosts}
            data-broken={Boolean(picture.breaks?.length) || undefined}
            data-framed={frames.length || undefined}
            style={{
              '--tiers': tiers.length,
              '--tier-widths': tiers.map(({ id }) => `minmax(min-content, ${id ? 'auto' : '1fr'})`).join(' '),
              '--longest': Math.max(...shown.map(({ name }) => name.length)),
            }}
          >
            {shown.map((row, i) => (
              <SteadyHost
                key={row.name}
                picture={picture.hosts?.[row.name]}
                opensFrame={frameOf(row) >= 0 && frameOf(row) !== frameOf(shown[i - 1])}
                {...{ row, tiers, drawing }}
              />
            ))}
          </div>
        </div>
      )}
      {across(below, css.below)}
      <Wires picture={picture} step={step} />
    </>
  );
}

const hasVisitorPaths = (picture: Picture, { visitors }: View): boolean =>
  picture.hasVisitorPaths === true && visitors !== undefined && visitors.state !== 'waiting';
