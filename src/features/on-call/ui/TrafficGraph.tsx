import type { CSSProperties, JSX } from 'preact';
import type { Micros } from '../../../client/phase.ts';
import type { TrafficPeriod } from '../../../lab/index.ts';
import {
  clockTime,
  failedShare,
  percent,
  trafficChart,
  type MarkerKind,
  type TrafficChart,
  type TrafficMarker,
} from './traffic-graph.ts';
import { fill, type Locale } from '../../../ui/words/index.ts';
import { incidentWords } from '../words/index.ts';
import './traffic-graph.css';

interface Props {
  locale: Locale;
  periods: readonly TrafficPeriod[];
  markers: readonly TrafficMarker[];
  /** Time 0:00. */
  origin: Micros;
  /** Whether the right edge is labeled as the present. */
  isLive?: boolean;
  /** The markers that are explained below the graph. */
  legend?: readonly MarkerKind[];
}

const glyphs: Readonly<Record<MarkerKind, JSX.Element>> = {
  report: <path d="M2.5 3h11v8h-6L4.5 13.5V11h-2z" />,
  broke: <path d="m4 4 8 8M12 4l-8 8" stroke-width="2" />,
  resolved: <path d="m3 8.4 3.2 3.2L13 4.6" stroke-width="2" />,
  gaveUp: <path d="M4 14V2.5h7.5L9.8 5.6l1.7 3.1H4" />,
  looked: <circle cx="8" cy="8" r="4" />,
  changed: <rect x="4" y="4" width="8" height="8" fill="currentColor" />,
  revealed: <path d="M8 2.5 13.5 8 8 13.5 2.5 8z" fill="currentColor" />,
  hint: <path d="M6 12.2h4M6.6 14h2.8M8 2.2a4 4 0 0 0-2.4 7.2c.4.4.6.8.6 1.3h3.6c0-.5.2-.9.6-1.3A4 4 0 0 0 8 2.2z" />,
};

export function MarkerGlyph({ kind, size = 12 }: { kind: MarkerKind; size?: number }): JSX.Element {
  return (
    <svg class="marker-glyph" data-kind={kind} width={size} height={size} viewBox="0 0 16 16" aria-hidden="true">
      {glyphs[kind]}
    </svg>
  );
}

const left = (x: number): CSSProperties => ({ left: `${(100 * x).toFixed(2)}%` });
/** The height of a bar without failures, as a share of the graph's. A single failure gets twice that. */
const stub = 0.025;

/** The share of requests that failed over time, with markers for what the learner did. */
export function TrafficGraph({ locale, periods, markers, origin, isLive = false, legend = [] }: Props): JSX.Element {
  const w = incidentWords[locale].traffic;
  const chart = trafficChart(periods, markers, origin);
  const hasBars = chart.bars.length > 0;
  const ticks = hasBars ? chart.ticks.filter(({ x }) => x < (isLive ? 0.86 : 0.97)) : [];
  return (
    <div class="traffic-graph">
      <div role="img" aria-label={summary(chart, periods, origin, locale)}>
        <div class="markers">
          {chart.markers.map(({ x, kind }, i) => (
            <span key={i} style={left(x)} title={w.markers[kind]}>
              <MarkerGlyph kind={kind} />
            </span>
          ))}
        </div>
        <div class="area">
          <span>{chart.top * 100}%</span>
          <span>0</span>
          <svg viewBox="0 0 1 1" preserveAspectRatio="none" aria-hidden="true">
            {chart.bars.map(({ x, at, share }) => {
              const height = share === 0 ? stub : Math.max(2 * stub, share / chart.top);
              const box = { x, y: 1 - height, width: 0.78 * chart.barWidth, height };
              return <rect key={at} class={share === 0 ? undefined : 'failing'} {...box} />;
            })}
          </svg>
        </div>
        <div class="axis">
          {ticks.map(({ x, at }) => (
            <span key={at} style={left(x)}>
              {clockTime(at - origin)}
            </span>
          ))}
          {isLive && hasBars && <span class="present">{w.now}</span>}
        </div>
      </div>
      {legend.length > 0 && (
        <p class="marker-legend" aria-hidden="true">
          {legend.map((kind) => (
            <span key={kind}>
              <MarkerGlyph kind={kind} />
              {w.markers[kind]}
            </span>
          ))}
        </p>
      )}
    </div>
  );
}

function summary(chart: TrafficChart, periods: readonly TrafficPeriod[], origin: Micros, locale: Locale): string {
  const w = incidentWords[locale].traffic;
  const all = failedShare(periods);
  if (all === undefined) return w.none;
  const peak = chart.bars.reduce((highest, bar) => (bar.share > highest.share ? bar : highest));
  return fill(all === 0 ? w.healthy : w.summary, {
    from: clockTime(chart.from - origin),
    to: clockTime(chart.to - origin),
    all: percent(all),
    peak: percent(peak.share),
    at: clockTime(peak.at - origin),
  });
}
