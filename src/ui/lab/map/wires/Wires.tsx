import type { JSX } from 'preact';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { Icon } from '../../../controls/icons.tsx';
import { useStage } from '../../context.tsx';
import { prefersStill, watchableSpeed } from '../../motion.ts';
import type { Link, Picture } from '../model/picture.ts';
import { Label } from '../shapes/Label.tsx';
import { paintOf } from '../shapes/paint.ts';
import { pathData, sharesOf, type Point } from '../visitors/routes.ts';
import {
  arrowheadOf,
  breakAfter,
  breakLabelAt,
  labelPointOf,
  lineOf,
  outlinesOf,
  shortOf,
  type Measures,
} from './geometry.ts';
import { laneLine } from './lanes.ts';
import { measure } from './measure.ts';
import * as hostCss from '../host.module.css';
import * as mapLayoutCss from '../map-layout.module.css';
import * as shapesCss from '../shapes/shapes.module.css';
import * as css from './wires.module.css';

/** Milliseconds that a dot takes along a link. */
const travelTime = 700;

const at = ({ x, y }: Point) => ({ left: `${x.toFixed(1)}px`, top: `${y.toFixed(1)}px` });

/** Everything in a picture that depends on where its shapes are: links, outlines and breaks. It must be a child of the map. */
export function Wires({ picture, step }: { picture: Picture; step: number | undefined }): JSX.Element {
  const { links = [], breaks = [], frames = [] } = picture;
  const { t } = useStage();
  const layer = useRef<HTMLDivElement>(null);
  const [measures, setMeasures] = useState<Measures>();

  // An observer reports the size once at first, when the browser has just done the layout, so measuring forces none.
  useLayoutEffect(() => {
    const map = layer.current!.parentElement!;
    const observer = new ResizeObserver(() => {
      const now = measure(map);
      setMeasures((old) => (old && keyOf(old) === keyOf(now) ? old : now));
    });
    for (const each of [
      map,
      ...map.querySelectorAll(
        `.${hostCss.tier}, .${mapLayoutCss.across}, .${mapLayoutCss.yard}, .${mapLayoutCss.columns} [data-anchor]`,
      ),
    ])
      observer.observe(each);
    return () => observer.disconnect();
  }, [picture]);

  const shown = measures
    ? links.flatMap((link) => {
        const line =
          (link.step ?? 0) <= (step ?? Infinity) &&
          (link.lanes ? laneLine(link, measures) : lineOf(link, measures, breaks));
        return line ? { link, line } : [];
      })
    : [];
  return (
    <div class={css.wires} ref={layer} aria-hidden="true">
      {measures &&
        frames.flatMap(({ hosts, text, count, tone }) =>
          outlinesOf(hosts, measures).map(({ left, top, right, bottom }, i) => (
            <p
              key={`${text} ${i}`}
              class={css.enclosure}
              data-tone={tone}
              style={{ left, top, width: right - left, height: bottom - top }}
            >
              {i === 0 && <Label text={text} />}
              {i === 0 && count !== undefined && <b>{count}</b>}
            </p>
          )),
        )}
      <svg>
        {measures && breaks.length > 0 && (
          <path class={css.dashed} data-tone="bad" d={pathData(breaks.map((host) => breakAfter(host, measures)))} />
        )}
        {shown.map(({ link, line }) => (
          <path
            key={nameOf(link)}
            class={link.isDashed ? css.dashed : undefined}
            d={pathData([line])}
            {...paintOf(link)}
          />
        ))}
        {shown.map(
          ({ link, line }) =>
            link.isArrow &&
            !link.stops && <path key={`${nameOf(link)} head`} d={pathData([arrowheadOf(line)])} {...paintOf(link)} />,
        )}
      </svg>
      {measures && breaks.length > 0 && (
        <span
          class={`${css.wireLabel} ${mapLayoutCss.wireBreak}`}
          data-tone="bad"
          style={at(breakLabelAt(breaks[0]!, measures))}
        >
          {t.diagrams.noConnection}
        </span>
      )}
      {shown.map(({ link, line }) => (
        <Marks key={nameOf(link)} {...{ link, line, step }} labelAt={labelPointOf(link, line, measures!)} />
      ))}
    </div>
  );
}

const keyOf = (measures: Measures): string => JSON.stringify({ ...measures, anchors: [...measures.anchors] });
const nameOf = ({ from, to, step, leg }: Link): string => `${from} ${to} ${step} ${leg}`;

/** What stands on a link: its label, the number of its step, the cross where it stops, and a dot on its way. */
function Marks(props: { link: Link; line: readonly Point[]; labelAt: Point; step: number | undefined }): JSX.Element {
  const { link, line, labelAt, step } = props;
  const { label, stops, pulse } = link;
  const isPlayed = step !== undefined && link.step === step;
  // Beside a shape, there's no room for a number.
  const number = prefersStill() && !link.lanes ? link.step : undefined;
  return (
    <>
      {(isPlayed || (pulse !== undefined && step === undefined)) && (
        <Dot key={isPlayed ? 'step' : pulse} line={line} link={link} isPlayed={isPlayed} />
      )}
      {(label !== undefined || number !== undefined) && (
        <span class={css.wireLabel} style={at(labelAt)} {...paintOf(link)}>
          {number !== undefined && <i class={shapesCss.pin}>{number}</i>}
          {label && <Label text={label} />}
        </span>
      )}
      {stops && (
        <span class={css.wireStop} style={at(stops === 'at end' && !link.lanes ? shortOf(line) : line.at(-1)!)}>
          <Icon name="cross" size={11} />
        </span>
      )}
    </>
  );
}

/** Travels once. The browser moves it without any script. */
function Dot({ line, link, isPlayed }: { line: readonly Point[]; link: Link; isPlayed: boolean }): JSX.Element {
  const { clock, playback } = useStage();
  const dot = useRef<HTMLElement>(null);
  const first = useRef({ line, pulse: link.pulse ?? 0 });
  useEffect(() => {
    const { line: way, pulse } = first.current;
    const { now = 0, rate = 0 } = clock.peek() ?? {};
    const isFresh = rate > 0 && rate <= watchableSpeed && Math.abs(now - pulse) < rate * 1_000_000;
    const hasLength = way.some(({ x, y }) => x !== way[0]!.x || y !== way[0]!.y);
    if (prefersStill() || !hasLength || !(isPlayed || isFresh)) return;
    const shares = sharesOf(way);
    const frames = way.map(({ x, y }, i) => ({
      transform: `translate(${x}px, ${y}px)`,
      offset: shares[i]!,
      opacity: 1,
    }));
    dot.current!.animate(frames, isPlayed ? 0.75 * playback.stepTime : travelTime);
  }, [clock, playback, isPlayed]);
  return <i class={isPlayed ? `${css.wireDot} ${css.played}` : css.wireDot} ref={dot} />;
}
