import type { JSX } from 'preact';
import type { View } from '../../../../lab/index.ts';
import { pathOf, wiresOf, type PathStop } from '../../../derived/request-path.ts';
import type { RequestTrace } from '../../../state/request-trace.ts';

/** The path of the traced request, up to the hop that the animation has reached. */
export function shownPath(view: View, trace: RequestTrace): readonly PathStop[] {
  const request = trace.request.value;
  return request ? pathOf(view, request).slice(0, trace.hopsShown.value) : [];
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

/** The lines between a path's stops: solid on the hosts' network, dashed through an overlay. */
export function PathWires({ path, hosts }: { path: readonly PathStop[]; hosts: readonly string[] }): JSX.Element {
  return (
    <>
      {wiresOf(path, hosts).map(({ from, to, overlay, stop }) => (
        <i
          key={stop}
          class={`wire ${overlay ? 'overlay' : ''} ${from === -1 ? 'outside' : ''}`}
          style={{ '--a': Math.min(from, to), '--b': Math.max(from, to) }}
          aria-hidden="true"
        />
      ))}
    </>
  );
}
