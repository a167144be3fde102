import type { JSX } from 'preact';
import type { View } from '../../../lab/index.ts';
import { isOutdated, pathOf, wiresAt, wiresOf, type PathStop } from './model/request-path.ts';
import type { RequestTrace } from './request-trace.ts';

/** The path of the traced request, up to the hop that the animation has reached. */
export function shownPath(view: View, trace: RequestTrace): readonly PathStop[] {
  const request = trace.request.value;
  return request && !isOutdated(view, request) ? pathOf(view, request).slice(0, trace.hopsShown.value) : [];
}

/** The numbers of the path's stops at one host or task of the map. */
export function Pins({ path, of }: { path: readonly PathStop[]; of: (stop: PathStop) => boolean }): JSX.Element | null {
  const numbers = path.flatMap((stop, n) => (of(stop) ? [n + 1] : []));
  if (numbers.length === 0) return null;
  return (
    <span class="pins">
      {numbers.map((n) => (
        <i class="pin" key={n} aria-hidden="true">
          {n}
        </i>
      ))}
    </span>
  );
}

/** The parts of a path that pass below a host: solid on the hosts' network, dashed through an overlay. */
export function PathWires({ path, view, host }: { path: readonly PathStop[]; view: View; host: string }): JSX.Element {
  const hosts = Object.keys(view.hosts);
  return (
    <>
      {Object.entries(wiresAt(wiresOf(path, hosts), hosts.indexOf(host))).map(
        ([side, wire]) => wire && <i key={side} class={`wire ${side} ${wire.overlay ? 'overlay' : ''}`} />,
      )}
    </>
  );
}
