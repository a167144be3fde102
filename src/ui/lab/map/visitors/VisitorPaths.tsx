import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import type { View, VisitView } from '../../../../lab/index.ts';
import type { Messages } from '../../../words/index.ts';
import { useStage } from '../../context.tsx';
import { publishedPorts, type PublishedPort } from '../model/published-ports.ts';
import type { HostRow } from '../model/hosts.ts';
import { PortLink } from '../PortLink.tsx';
import { Dots } from './dots.ts';
import { MapGeometry } from './map-geometry.ts';
import { pathData, routeOf, throughPort, toPort, type Point } from './routes.ts';
import { containerAt } from './visits.ts';
import { taskAt } from '../../../../lab/view/visits.ts';
import * as css from './visitors.module.css';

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
  const [size, setSize] = useState<DOMRectReadOnly>();

  useEffect(() => {
    const observer = new ResizeObserver(([entry]) => {
      dots.current?.clear();
      setSize(entry!.contentRect);
    });
    observer.observe(entrance.current!.parentElement!);
    return () => observer.disconnect();
  }, []);

  // Tasks move whenever the map is drawn, so the lines are measured each time.
  useLayoutEffect(() => {
    const element = entrance.current!;
    // A phone doesn't lay out the map while it shows the terminal. `size` tells without a layout, but a frame late.
    if (!size?.width || element.offsetWidth === 0) return undefined;
    const map = new MapGeometry(element);
    drawLines(element, map, view, hosts, published);
    const route = ({ entry, stops }: VisitView): Point[] =>
      routeOf(
        map,
        entry,
        stops
          .map((stop) => map.branch(stop.host, (taskAt(view, stop) ?? containerAt(view, stop))?.id))
          .filter((branch) => branch !== undefined),
      );
    const flying = (dots.current ??= new Dots(element.querySelector(`.${css.dots}`)!));
    return stage.clock.subscribe((clock) => {
      // Dots that froze on their way would look like a lab that hangs.
      if (clock && !clock.isResting && stage.isReady)
        flying.show(recent, Math.max(clock.now, view.clock.now), clock.rate, route);
      else flying.clear();
    });
  });

  return (
    <div class={css.entrance} ref={entrance}>
      <svg aria-hidden="true">
        <path data-lines="working" />
        <path data-lines="broken" />
      </svg>
      <i class={css.source} />
      <div class={css.doors}>
        {hosts.map(({ name, address, node }) => {
          const isOpen = published ? published.at.some(({ host }) => host.name === name) : false;
          return (
            <span key={name}>
              {(node !== undefined || entries.includes(name)) && (
                <span data-entry={name}>
                  <PortLink address={isOpen ? address : undefined} port={port} t={t}>
                    <span class={css.address}>{address}</span>:{port}
                  </PortLink>
                </span>
              )}
            </span>
          );
        })}
      </div>
      <div class={published?.mode === 'ingress' ? css.mesh : `${css.mesh} ${css.absent}`}>{t.visitors.mesh}</div>
      <div class={css.dots} aria-hidden="true" />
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
  published: PublishedPort | undefined,
): void {
  const lines: Record<'working' | 'broken', Point[][]> = { working: [], broken: [] };
  const { entries, recent } = view.visitors!;
  const failing = recent
    .slice(-brokenFor)
    .flatMap(({ failure, stops: [stop] }) => (failure && stop ? [taskAt(view, stop)?.id] : []));
  const hasMesh = published?.mode === 'ingress';
  for (const { name, tasks, host } of hosts) {
    const port = entries.includes(name) ? map.ports.get(name) : undefined;
    if (port)
      lines[host.powered ? 'working' : 'broken'].push([
        ...toPort(map, port),
        ...(hasMesh ? throughPort(map, port, map.mesh) : []),
      ]);
    const wayTo = (id: string, isDirect: boolean): Point[] => {
      const branch = map.branch(name, id)!;
      return [...(isDirect && port ? throughPort(map, port, branch[0]!) : []), ...branch];
    };
    const reached = recent.findLast(({ entry }) => entry === name)?.stops[0];
    const container = reached && containerAt(view, reached);
    if (port && container) lines.working.push(wayTo(container.id, true));
    for (const { id, task, glyph } of tasks) {
      const isServing =
        task?.serviceId === published?.service.id && glyph === 'running' && task?.desiredState === 'running';
      if (isServing || failing.includes(id))
        lines[failing.includes(id) ? 'broken' : 'working'].push(wayTo(id, !hasMesh));
    }
  }
  for (const [kind, all] of Object.entries(lines)) {
    const path = entrance.querySelector(`[data-lines=${kind}]`)!;
    const data = pathData(all);
    if (path.getAttribute('d') !== data) path.setAttribute('d', data);
  }
}
