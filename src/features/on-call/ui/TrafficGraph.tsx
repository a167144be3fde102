import type { JSX } from 'preact';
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
import type { Chart, Piece } from '../../../ui/charts/chart.ts';
import { TimeChart } from '../../../ui/charts/TimeChart.tsx';
import { fill, type Locale } from '../../../ui/words/index.ts';
import { incidentWords } from '../words/index.ts';
import * as css from './traffic-graph.module.css';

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
    <svg class={css.markerGlyph} data-kind={kind} width={size} height={size} viewBox="0 0 16 16" aria-hidden="true">
      {glyphs[kind]}
    </svg>
  );
}

/** The height of a bar without failures, as a share of the graph's. A single failure gets twice that. */
const stub = 0.025;

/** The share of requests that failed over time, with markers for what the learner did. */
export function TrafficGraph({ locale, periods, markers, origin, isLive = false, legend = [] }: Props): JSX.Element {
  const w = incidentWords[locale].traffic;
  const traffic = trafficChart(periods, markers, origin);
  const { from, until, top, bars } = traffic;
  const pieces = bars.map(({ at, share }): Piece => ({
    from: at,
    until: at + traffic.barTime,
    ...(share === 0
      ? { look: 'healthy-bar', level: stub }
      : { look: 'failing-bar', level: Math.max(2 * stub, share / top) }),
  }));
  const named = (kind: MarkerKind) => ({ text: w.markers[kind], icon: <MarkerGlyph kind={kind} /> });
  const chart: Chart = {
    from,
    until,
    ...(isLive && bars.length > 0 && { present: { at: until, text: w.now } }),
    ticks: (bars.length > 0 ? traffic.ticks : []).map((at) => {
      const text = clockTime(at - origin);
      return { at, text, description: text };
    }),
    marks: traffic.markers.map(({ at, kind }) => ({ at, ...named(kind), description: w.markers[kind] })),
    rows: [{ id: 'failed', name: w.title, scale: [`${top * 100}%`, '0'], pieces, items: [] }],
    ...(legend.length > 0 && { legend: legend.map(named) }),
  };
  return (
    <div class={css.trafficGraph} role="img" aria-label={summary(traffic, periods, origin, locale)}>
      <TimeChart chart={chart} />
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
