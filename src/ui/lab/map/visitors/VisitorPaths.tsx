import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import type { View, VisitView } from '../../../../lab/index.ts';
import type { Messages } from '../../../words/index.ts';
import { useStage } from '../../context.tsx';
import { publishedPorts } from '../model/published-ports.ts';
import type { HostRow } from '../model/hosts.ts';
import { PortLink } from '../PortLink.tsx';
import { Dots } from './dots.ts';
import { MapGeometry } from './map-geometry.ts';
import { pathData, routeOf, toPort, toTarget, type Point } from './routes.ts';
import { containerAt } from './visits.ts';
import { taskAt } from '../../../../lab/view/visits.ts';

interface Props {
  /** It must have visitors. */
  view: View;
  hosts: readonly HostRow[];
  t: Messages;
}

/**
 * The way of the visitors into the cluster, above the map's hosts: the port on each host, the routing mesh, and lines to
 * the tasks that get their requests, with a dot for each request.
 */
export function VisitorPaths({ view, hosts, t }: Props): JSX.Element {
  const stage = useStage();
  const { port, entries, recent } = view.visitors!;
  const published = publishedPorts(view).find(
    ({ protocol, number, at }) => protocol === 'tcp' && (number === port || at.some((open) => open.number === port)),
  );
  const entrance = useRef<HTMLDivElement>(null);
  const dots = useRef<Dots>();
  const [width, setWidth] = useState(0);

  useEffect(() => {
    const observer = new ResizeObserver(([entry]) => {
      dots.current?.clear();
      setWidth(entry!.contentRect.width);
    });
    observer.observe(entrance.current!);
    return () => observer.disconnect();
  }, []);

  // Tasks move whenever the map is drawn, so the lines are measured each time.
  useLayoutEffect(() => {
    const element = entrance.current!;
    // A phone doesn't lay out the map while it shows the terminal. `width` tells without a layout, but a frame late.
    if (width === 0 || element.offsetWidth === 0) return undefined;
    const map = new MapGeometry(element);
    drawLines(element, map, view, hosts, published?.service.id);
    const route = ({ entry, stops }: VisitView): Point[] =>
      routeOf(
        map,
        entry,
        stops.flatMap((stop) => map.target(stop.host, (taskAt(view, stop) ?? containerAt(view, stop))?.id) ?? []),
      );
    const flying = (dots.current ??= new Dots(element.querySelector('.dots')!));
    return stage.clock.subscribe((clock) => {
      if (clock && stage.isReady) flying.show(recent, Math.max(clock.now, view.clock.now), clock.rate, route);
      else flying.clear();
    });
  });

  return (
    <div class="entrance" ref={entrance}>
      <svg aria-hidden="true">
        <path class="working" />
        <path class="broken" />
      </svg>
      <i class="source" />
      <div class="doors">
        {hosts.map(({ name, address, node }) => {
          const isOpen = published ? published.at.some(({ host }) => host.name === name) : false;
          return (
            <span key={name}>
              {(node !== undefined || entries.includes(name)) && (
                <span data-entry={name}>
                  <PortLink address={isOpen ? address : undefined} port={port} t={t}>
                    <span class="network">{address.replace(/\.\d+$/, '')}</span>
                    {/\.\d+$/.exec(address)?.[0]}
                    <span class="number">:{port}</span>
                  </PortLink>
                </span>
              )}
            </span>
          );
        })}
      </div>
      <div class={published?.mode === 'ingress' ? 'mesh' : 'mesh absent'}>{t.visitors.mesh}</div>
      <div class="dots" aria-hidden="true" />
    </div>
  );
}

/** A line stays broken for this many requests after one has failed there. */
const brokenFor = 6;

/** Draws a line to each port in use and each task that serves the visitors, and a broken one where requests have just failed. */
function drawLines(
  entrance: HTMLElement,
  map: MapGeometry,
  view: View,
  hosts: readonly HostRow[],
  serviceId: string | undefined,
): void {
  const lines: Record<'working' | 'broken', Point[][]> = { working: [], broken: [] };
  const { entries, recent } = view.visitors!;
  const failing = recent
    .slice(-brokenFor)
    .flatMap(({ failure, stops: [stop] }) => (failure && stop ? [taskAt(view, stop)?.id] : []));
  const { hasMesh } = map;
  for (const { name, tasks, host } of hosts) {
    const port = entries.includes(name) ? map.ports.get(name) : undefined;
    if (port)
      lines[host.powered ? 'working' : 'broken'].push([
        ...toPort(map.source, port),
        ...(hasMesh ? [{ x: port.x, y: map.mesh }] : []),
      ]);
    const reached = recent.findLast(({ entry }) => entry === name)?.stops[0];
    const container = reached && containerAt(view, reached);
    if (port && container) {
      const target = map.target(name, container.id)!;
      lines.working.push([port, { x: port.x, y: target.level }, ...toTarget(target)]);
    }
    for (const { id, task, glyph } of tasks) {
      const isServing = task?.serviceId === serviceId && glyph === 'running' && task?.desiredState === 'running';
      if (!isServing && !failing.includes(id)) continue;
      const target = map.target(name, id)!;
      const start = !hasMesh && port ? [port, { x: port.x, y: target.level }] : [];
      lines[failing.includes(id) ? 'broken' : 'working'].push([...start, ...toTarget(target)]);
    }
  }
  for (const [kind, all] of Object.entries(lines)) {
    const path = entrance.querySelector(`path.${kind}`)!;
    const data = pathData(all);
    if (path.getAttribute('d') !== data) path.setAttribute('d', data);
  }
}
