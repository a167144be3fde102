import { useEffect, useRef, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { fill, type Messages } from '../../words/index.ts';
import type { HostSpec, View } from '../../../lab/index.ts';
import { useLab } from '../context.tsx';
import { hostRows, viewsBySwarm, type HostRow } from './model/hosts.ts';
import { fold, withoutNode } from './model/tasks.ts';
import { keep } from './model/keep.ts';
import { isUpdating, type Palette } from './model/services.ts';
import { lazy } from '../../controls/lazy.tsx';
import { HostPanel } from './HostPanel.tsx';
import { Legend } from './Legend.tsx';
import { marksOf } from './layers/marks.tsx';
import { RegistryControl } from './RegistryControl.tsx';
import { shownPath } from './RequestPath.tsx';
import type { PathStop } from './model/request-path.ts';
import { createKeyboardTargets } from './keyboard.ts';
import { StartingHosts } from './StartingHosts.tsx';
import { QuorumStrip, UnassignedTasks } from './Strips.tsx';
import { VisitorPaths } from './visitors/VisitorPaths.tsx';
import { VisitorStrip } from './visitors/VisitorStrip.tsx';

const DenseHosts = lazy(() => import('./dense/DenseHosts.tsx'));
const LayerList = lazy(() => import('./layers/LayerList.tsx'));
const PathList = lazy(() => import('./PathList.tsx'));
const UpdateStrips = lazy(() => import('./UpdateStrips.tsx'));

/** The most hosts that get a panel each. More are shown as tiles. */
const mostPanels = 8;

interface Props {
  hosts: readonly HostSpec[];
  /** Absent while the emulator starts. */
  view: View | undefined;
  palette: Palette;
  t: Messages;
}

/** The cluster as a map: hosts with their tasks, connected to one network. */
export function MapView({ hosts, view, palette, t }: Props): JSX.Element {
  const { layers, trace } = useLab();
  const [targets] = useState(() => createKeyboardTargets(hosts[0]?.name ?? ''));
  const map = useRef<HTMLDivElement>(null);
  useEffect(() => targets.repair(map.current!), [targets, view]);
  const known = useRef<ReadonlySet<string>>();
  const before = known.current;
  const swarms = view ? viewsBySwarm(view) : [];
  // The tasks and the path as they were last drawn: objects that have not changed are kept, so that only changed tasks
  // are drawn again.
  const drawn = useRef<{ tasks: Record<string, HostRow['tasks']>; path: readonly PathStop[] }>();
  const rows = (view ? hostRows(view, t) : []).map((row) => ({
    ...row,
    tasks: keep(drawn.current?.tasks[row.name], row.tasks),
  }));
  const count = view ? rows.length : hosts.length;
  const isDense = count > mostPanels;
  // Tiles have no cables that a path could follow.
  const path = keep(drawn.current?.path, view && !isDense ? shownPath(view, trace) : []);
  const marks = view && layers.shown.value.length > 0 ? marksOf(layers, view, palette, t) : undefined;
  drawn.current = { tasks: Object.fromEntries(rows.map((row) => [row.name, row.tasks])), path };
  known.current = new Set(swarms.flatMap(({ swarm }) => Object.keys(swarm?.tasks ?? {})));
  const isNew = (id: string): boolean => before !== undefined && !before.has(id);
  const waiting = swarms.flatMap((each) => withoutNode(each, t));
  const network = hosts[0]?.address.replace(/\.\d+$/, '.0/24') ?? '';
  const ingress = Object.values(view?.swarm?.networks ?? {}).find((each) => each.ingress);
  const hasVisitors = view?.visitors !== undefined && view.visitors.state !== 'waiting';
  const hasPaths = hasVisitors && !isDense;
  const registry = view && <RegistryControl view={view} t={t} />;
  const updates = swarms.some(({ swarm }) => Object.values(swarm?.services ?? {}).some(isUpdating)) && (
    <UpdateStrips {...{ swarms, palette, t }} />
  );
  const layerList = (layer: 'networks' | 'ports'): JSX.Element | false =>
    view !== undefined && layers.shown.value.includes(layer) && <LayerList {...{ layer, view, palette, t }} />;
  return (
    // The arrow keys move between the elements inside; the map itself takes no focus.
    // oxlint-disable-next-line jsx-a11y/no-static-element-interactions
    <div
      class={isDense ? 'map many' : 'map'}
      data-path-fading={trace.isFading.value || undefined}
      style={{ '--n': count, '--per-row': count > 3 ? Math.ceil(count / 2) : count }}
      ref={map}
      onKeyDown={targets.onKeyDown}
    >
      <h2 class="vh">{t.map}</h2>
      <p class="vh">{t.mapHelp}</p>
      {view && !view.swarm && (
        <p class="note-line">
          {t.noSwarm} <code>{t.noSwarmDo}</code>
        </p>
      )}
      {rows.map(
        ({ name, apart, node }) =>
          apart && (
            <p key={name} class="note-line">
              {fill(t.ownSwarm, { host: name })}{' '}
              <code>{node?.role === 'manager' ? 'docker swarm leave --force' : 'docker swarm leave'}</code>
            </p>
          ),
      )}
      {!hasVisitors && updates}
      {view && <QuorumStrip view={view} t={t} />}
      <UnassignedTasks rows={waiting} palette={palette} t={t} />
      {layerList('networks')}
      {view && <VisitorStrip {...{ view, palette, t }} />}
      {hasPaths && <VisitorPaths {...{ view, hosts: rows, t }} />}
      {!view ? (
        <StartingHosts {...{ hosts, isDense, t }} />
      ) : isDense ? (
        <DenseHosts {...{ rows, swarms, waiting, palette, targets, t, isNew, marks }} />
      ) : (
        <div class="hosts">
          {rows.map((row) => (
            <HostPanel key={row.name} {...{ row, view: row.view, palette, targets, t, isNew, path, marks }} />
          ))}
        </div>
      )}
      <div class="bus">
        <span>{network}</span>
        {ingress && (
          <span>
            {t.overlay} {ingress.name} {ingress.subnet}
          </span>
        )}
        {!hasPaths && registry}
      </div>
      {/* Above the hosts, these would move the visitors' paths, or push the hosts out of sight. */}
      {hasVisitors && updates}
      {layerList('ports')}
      {view && trace.request.value && path.length > 0 && (
        <PathList view={view} request={trace.request.value} path={path} t={t} />
      )}
      {view && !isDense && (
        <Legend
          view={view}
          tasks={[...waiting, ...rows.flatMap(({ tasks }) => fold(tasks, view.clock.now).rows)]}
          palette={palette}
          t={t}
        >
          {hasPaths && registry}
        </Legend>
      )}
    </div>
  );
}
