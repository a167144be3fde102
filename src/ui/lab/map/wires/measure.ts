import type { Box, Measures } from './geometry.ts';
import * as css from '../host.module.css';
import * as mapLayoutCss from '../map-layout.module.css';
import * as workloadMarksCss from '../shapes/workload-marks.module.css';

/** Reads where the browser has put a map's hosts and shapes. Texts wrap, so only it knows. */
export function measure(map: HTMLElement): Measures {
  const origin = map.getBoundingClientRect();
  // Slides enlarge the map.
  const zoom = origin.width / map.offsetWidth || 1;
  const boxOf = (element: Element): Box => {
    const { left, top, right, bottom } = element.getBoundingClientRect();
    const [x, y] = [
      (at: number) => Math.round((at - origin.left) / zoom),
      (at: number) => Math.round((at - origin.top) / zoom),
    ];
    return { left: x(left), top: y(top), right: x(right), bottom: y(bottom) };
  };
  const anchors = new Map(
    [...map.querySelectorAll<HTMLElement>('[data-anchor]')]
      .filter((each) => each.getClientRects().length > 0)
      .map((each) => [each.dataset['anchor']!, boxOf(each)]),
  );
  const hosts = [...map.querySelectorAll<HTMLElement>(`.${css.host}`)]
    .map(({ dataset }) => dataset['anchor']!)
    .filter((name) => anchors.has(name));
  const [first, second] = [...map.querySelectorAll(`.${css.host}, .${mapLayoutCss.columns} > *`)].map(boxOf);
  const isStacked = first !== undefined && second !== undefined && second.top >= first.bottom;
  const frame = first && boxOf(map.querySelector(`.${css.hosts}, .${mapLayoutCss.columns}`)!);
  const lane = frame ? (isStacked ? first.left - frame.left : first.top - frame.top) : 0;
  return {
    anchors,
    workloads: [...map.querySelectorAll(`.${workloadMarksCss.cell}`)].map(boxOf),
    hosts,
    isStacked,
    lane,
  };
}
