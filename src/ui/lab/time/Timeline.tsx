import { useEffect, useRef, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { second } from '../../../lab/time.ts';
import { elapsed } from './elapsed.ts';
import { mergeMarks, scaleOf, type TimelineMark } from '../../../client/timeline-marks.ts';
import { scriptEnd } from '../../../client/phase.ts';
import { changesBetween } from '../accessibility/announced-changes.ts';
import { useLab } from '../context.tsx';
import { momentInWords, stepTitle } from './moment-words.ts';
import { fill, type Messages } from '../../words/index.ts';
import { timelineWords } from '../../words/sections/timeline.ts';
import { Icon, type IconName } from '../../controls/icons.tsx';
import { Glyph } from '../../controls/status.tsx';
import * as css from './timeline.module.css';

const signs: Readonly<Record<TimelineMark['kind'], JSX.Element>> = {
  step: <Icon name="flag" size={12} />,
  command: <Icon name="terminal" size={12} />,
  action: <Icon name="tools" size={12} />,
  goal: <Icon name="check" size={12} />,
  election: <Glyph name="leader" />,
  failure: <Glyph name="failed" />,
};

/** The icons of actions, by the first word of their names. The others are in a host's tools, and have their icon. */
const actionIcons: Readonly<Record<string, IconName>> = {
  power: 'power',
  engine: 'engine',
  unplug: 'cable',
  plug: 'cable',
  link: 'cable',
  file: 'save',
  host: 'plus',
  request: 'browser',
};

function signOf({ kind, text }: TimelineMark): JSX.Element {
  const icon = kind === 'action' ? actionIcons[text.split('.')[0]!] : undefined;
  return icon ? <Icon name={icon} size={12} /> : signs[kind];
}

/** In pixels: a mark with its margin, and the line until it has been measured. */
const [markWidth, usualWidth] = [14, 200];

interface Props {
  t: Messages;
  /** Names the steps of a lab whose page doesn't run the lesson itself. */
  steps?: readonly { readonly id: string; readonly title: string }[] | undefined;
}

/**
 * A slider through the lab's time. The arrow keys go from mark to mark, with Shift by a second. The knob follows the
 * pointer at once, and the lab as fast as it can.
 */
export default function Timeline({ t, steps }: Props): JSX.Element | null {
  const page = useLab();
  const { lab, timeline, locale } = page;
  const w = timelineWords[locale];
  const rail = useRef<HTMLDivElement>(null);
  /** The moment under the pointer. */
  const [pointed, setPointed] = useState<number>();
  const [focused, setFocused] = useState(false);
  const marks = timeline.marks();
  const start = marks[0]?.at;
  const [width, setWidth] = useState(usualWidth);
  const isDrawn = start !== undefined;
  useEffect(() => {
    if (!isDrawn) return undefined;
    const observer = new ResizeObserver(([entry]) => setWidth(Math.max(entry!.contentRect.width, markWidth)));
    observer.observe(rail.current!);
    return () => observer.disconnect();
  }, [isDrawn]);
  if (start === undefined) return null;
  const end = Math.max(timeline.end, start + 1);
  const present = Math.min(Math.max(timeline.position, start), end);
  const scale = scaleOf([start, ...marks.map(({ at }) => at), end]);
  const isPast = scriptEnd(lab.phase) !== undefined;

  const inWords = (mark: TimelineMark): string => {
    const { kind, text } = mark;
    if (kind === 'step' || kind === 'goal')
      return fill(w[kind], { what: steps?.find(({ id }) => id === text)?.title ?? stepTitle(page, text) });
    if (kind === 'election' || kind === 'failure') return fill(w[kind], { what: text });
    return momentInWords(page, { ...mark, kind });
  };
  const happened = (from: number, to: number): string[] => {
    const { before, after, failed = [] } = timeline.between(from, to) ?? {};
    const changes = before && after ? changesBetween(before, after, t) : [];
    return [...new Set([...failed.map((name) => fill(t.said.failed, { name })), ...changes])];
  };
  /** The last mark at a moment or before it, and what happened from there to the next one. */
  const around = (at: number): { mark: string; then: string } => {
    const i = marks.findLastIndex((mark) => mark.at <= at);
    const mark = marks[Math.max(i, 0)]!;
    const next = marks[i + 1];
    const changes = happened(mark.at, next?.at ?? end).slice(0, 6);
    const what = inWords(mark);
    const isOwn = mark.kind === 'command' || mark.kind === 'action';
    return {
      mark: isOwn ? fill(at > mark.at ? w.latest : w.before, { what }) : what,
      then:
        changes.length === 0 && next
          ? fill(w.next, { what: inWords(next) })
          : fill(w.then, { what: changes.join(', ') || w.calm }),
    };
  };
  const timeAt = (event: MouseEvent): number => {
    const line = rail.current!.getBoundingClientRect();
    return scale.time(Math.min(1, Math.max(0, (event.clientX - line.left) / line.width)));
  };
  // The clock may have advanced since this was drawn, and the end must still lead to the present.
  const go = (at: number): void => timeline.goTo(at >= end ? Infinity : Math.max(at, start));
  const onKeyDown = (event: KeyboardEvent): void => {
    const way = ({ ArrowLeft: -1, ArrowDown: -1, ArrowRight: 1, ArrowUp: 1 } as const)[event.key];
    const to = way
      ? event.shiftKey
        ? present + way * second
        : timeline.nextMark(present, way)
      : { Home: start, End: end }[event.key];
    if (to === undefined) return;
    event.preventDefault();
    go(to);
  };
  const shown = pointed ?? (isPast || focused ? present : undefined);
  const tip = shown === undefined ? undefined : around(shown);
  const percent = (at: number): string => `${(scale.place(at) * 100).toFixed(2)}%`;
  return (
    <>
      <div
        class={css.scrub}
        data-control="timeline"
        role="slider"
        tabIndex={0}
        aria-label={w.label}
        aria-valuemin={0}
        aria-valuemax={Math.round((end - start) / second)}
        aria-valuenow={Math.round((present - start) / second)}
        aria-valuetext={
          isPast || focused
            ? `${elapsed(present - timeline.origin)}. ${Object.values(around(present)).join('. ')}`
            : w.now
        }
        onKeyDown={onKeyDown}
        onFocus={() => setFocused(true)}
        onBlur={() => setFocused(false)}
        onPointerDown={(event) => {
          event.currentTarget.setPointerCapture(event.pointerId);
          go(timeAt(event));
        }}
        onPointerMove={(event) => {
          setPointed(timeAt(event));
          if (event.buttons > 0) go(timeAt(event));
        }}
        onPointerUp={(event) => go(timeAt(event))}
        onPointerLeave={() => setPointed(undefined)}
      >
        <div ref={rail} class={css.rail}>
          <span class={css.past} style={{ width: percent(present) }} />
          {mergeMarks(marks, scale, markWidth / width).map((mark, i) => (
            <span key={i} class={css.mk} data-kind={mark.kind} style={{ left: percent(mark.at) }}>
              {signOf(mark)}
            </span>
          ))}
          <span class={css.knob} style={{ left: percent(present) }} />
        </div>
        {tip && (
          <div class={css.tip} style={{ '--at': scale.place(shown!) }}>
            <b class="num">{elapsed(shown! - timeline.origin)}</b> <span>{tip.mark}</span>
            <p>{tip.then}</p>
            {isPast && pointed === undefined && !lab.isReadOnly && !lab.requests.isVisiting && (
              <p class="mute">
                {w.past} {w.rest}
              </p>
            )}
          </div>
        )}
      </div>
      {/* It's always there: appearing would make the line shorter while the knob is being dragged. */}
      <button
        type="button"
        class={isPast ? `btn s ${css.toNow} primary` : `btn s ${css.toNow} quiet`}
        data-control="timeline"
        title={w.backToNow}
        aria-disabled={!isPast}
        onClick={() => isPast && go(end)}
      >
        {w.now}
      </button>
    </>
  );
}
