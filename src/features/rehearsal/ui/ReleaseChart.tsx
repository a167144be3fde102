import type { JSX } from 'preact';
import { second } from '../../../lab/time.ts';
import type { ChartRow, Piece } from '../../../ui/charts/chart.ts';
import { TimeChart } from '../../../ui/charts/TimeChart.tsx';
import { code } from '../../../ui/lab/map/model/code.ts';
import { fill } from '../../../ui/words/index.ts';
import type { Release, ServiceChange } from '../model/index.ts';
import { useRehearsal } from './context.ts';
import { colorOf } from './parts.tsx';
import { failuresOf } from '../model/report/requests.ts';
import type { Chart, Lane } from './state/chart.ts';
import * as boxCss from '../../../ui/controls/box.module.css';
import * as css from './rehearsal-report.module.css';

/** A piece for each number of running tasks. It's red where a service that had some has none. */
const piecesOf = ({ steps, most }: Lane, length: number): Piece[] =>
  steps.map(([at, tasks], i) => ({
    from: at * second,
    until: (steps[i + 1]?.[0] ?? length) * second,
    labels: [String(tasks)],
    ...(tasks === 0 && steps[0]![1] > 0 ? { look: 'failing' } : { look: 'count', level: tasks / most }),
  }));

/** The number of tasks and the failed requests over the course of a release. */
export function ReleaseChart(props: {
  chart: Chart;
  release: Release;
  changes: readonly ServiceChange[];
}): JSX.Element {
  const { chart, release, changes } = props;
  const { length, lanes, omitted, outages } = chart;
  const w = useRehearsal().w.chart;
  const requests = failuresOf(release.services);
  const failures: ChartRow = {
    id: 'visitors',
    name: w.failed,
    note: fill(w.requests, requests),
    pieces: outages.map(([from, until]) => ({ from: from * second, until: until * second, look: 'failed' })),
    items: [],
  };
  const services = lanes.map((lane): ChartRow => {
    const { service, fewest, steps } = lane;
    return {
      id: `service ${service}`,
      name: code(service),
      summary: fill(w.lane, { service, fewest, first: steps[0]![1], last: steps.at(-1)![1] }),
      colour: colorOf(changes, service),
      pieces: piecesOf(lane, length),
      items: [],
    };
  });
  const ticks = chart.ticks.map((n) => {
    const text = fill(w.seconds, { n });
    return { at: n * second, text, description: text };
  });
  const rows = requests.asked > 0 ? [failures, ...services] : services;
  return (
    <section class={`${boxCss.box} ${css.releaseChart}`}>
      <header>
        <h3>{release.isNext ? w.nextTitle : w.title}</h3>
        <span class={boxCss.aside}>{w.about}</span>
      </header>
      <TimeChart chart={{ from: 0, until: length * second, ticks, marks: [], rows }} />
      {omitted > 0 && <p class={`${boxCss.inside} mute`}>{fill(w.omitted, { n: omitted })}</p>}
    </section>
  );
}
