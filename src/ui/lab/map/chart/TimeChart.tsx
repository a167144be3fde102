import type { JSX } from 'preact';
import { useContext, useState } from 'preact/hooks';
import type { Micros } from '../../../../client/phase.ts';
import type { Messages } from '../../../words/index.ts';
import { LabContext } from '../../context.tsx';
import type { Chart, ChartMark, ChartRow } from '../model/chart.ts';
import type { Drawing } from '../shapes/drawing.ts';
import { Label } from '../shapes/Label.tsx';
import { ChartItemView } from './ChartItemView.tsx';
import { Pieces, placeOf, timeAt } from './Pieces.tsx';

interface Props {
  chart: Chart;
  drawing: Drawing;
  t: Messages;
}

/** The label of the present hides the ticks that are this close, as a share of the axis. */
const nowWidth = 0.09;

/** Rows of bars along one time axis. Pressing a moment shows the cluster as it was then. */
export default function TimeChart({ chart, drawing, t }: Props): JSX.Element {
  const { rows, marks, ticks, now, from, until, service } = chart;
  const { targets } = drawing;
  const page = useContext(LabContext);
  /** The moment that is being worked out. */
  const [asked, setAsked] = useState<Micros>();
  const show = (at: Micros): void => {
    if (!page || at > now) return;
    setAsked(at);
    void page.diagrams
      .showMoment(Math.max(at, drawing.view.clock.start), service, chart.timeOf(at))
      .finally(() => setAsked(undefined));
  };
  const moment = ({ at, text, description, isFault }: ChartMark, id: string, end = at): JSX.Element => (
    <button
      type="button"
      key={id}
      class={`chart-moment ${isFault ? 'fault' : ''} ${now <= until && Math.abs(at - now) < nowWidth * (until - from) ? 'covered' : ''}`}
      style={placeOf(chart, at, end)}
      title={description}
      aria-label={`${description}. ${t.diagrams.showMoment}`}
      disabled={at > now}
      onClick={() => show(at)}
      {...(at <= now && targets.target(id))}
    >
      <span data-label={text} />
    </button>
  );
  const line = (name: string, at: Micros): JSX.Element => <i class={name} style={placeOf(chart, at, at)} />;
  const row = ({ id, name, isContinued, summary, pieces = [], items }: ChartRow): JSX.Element => (
    <div key={id} class="chart-row" role="group" aria-label={name.replaceAll('`', '')} data-row={id}>
      <span class="chart-name" aria-hidden="true">
        {!isContinued && <Label text={name} />}
      </span>
      {/* Keyboards get to moments through the marks and the ticks. */}
      {/* oxlint-disable-next-line jsx-a11y/no-static-element-interactions, jsx-a11y/click-events-have-key-events */}
      <div
        class="chart-track"
        onClick={({ target, currentTarget, clientX }) =>
          target === currentTarget && show(timeAt(chart, currentTarget, clientX))
        }
      >
        {summary && <span class="vh">{summary}</span>}
        <Pieces pieces={pieces} within={chart} />
        {items.map((item) => (
          <ChartItemView key={item.id} {...{ item, drawing, chart }} onShow={show} />
        ))}
      </div>
    </div>
  );
  return (
    <div class="chart" style={{ '--rows': rows.length }} aria-busy={asked !== undefined}>
      <div class="chart-row chart-marks">
        <div class="chart-track">
          {marks.map((mark, i) => moment(mark, `mark ${i} ${mark.at}`, marks[i + 1]?.at ?? until))}
        </div>
      </div>
      {rows.map(row)}
      <div class="chart-row chart-axis">
        <div class="chart-track">{ticks.map((tick, i) => moment(tick, `tick ${i}`))}</div>
      </div>
      <div class="chart-lines" aria-hidden="true">
        {ticks.map(({ at }) => line('tick', at))}
        {marks.map(({ at, isFault }) => line(isFault ? 'mark fault' : 'mark', at))}
        {asked !== undefined && line('asked', asked)}
        {now <= until && <i class="now" style={placeOf(chart, now, now)} data-label={chart.nowText} />}
      </div>
    </div>
  );
}
