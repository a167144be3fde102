import type { JSX } from 'preact';
import type { Micros } from '../../client/phase.ts';
import { Label } from '../lab/map/shapes/Label.tsx';
import type { Chart, ChartControls, ChartMark, ChartRow } from './chart.ts';
import { ChartItemView } from './ChartItemView.tsx';
import { paintOf, Pieces, placeOf, timeAt } from './Pieces.tsx';
import * as css from './chart.module.css';

/** The label of the present hides the ticks that are this close, as a share of the axis. */
const nowWidth = 0.09;

interface Props {
  chart: Chart;
  /** Without them, nothing can be pressed. */
  controls?: ChartControls;
}

/** Rows of bars along one time axis. */
export function TimeChart({ chart, controls }: Props): JSX.Element {
  const { rows, marks, ticks, from, until, present, legend } = chart;
  const now = present && present.at <= until ? present : undefined;
  const line = (kind: string, at: Micros, label?: string): JSX.Element => (
    <i class={kind} style={placeOf(chart, at, at)} data-label={label} />
  );
  const isCovered = ({ at }: ChartMark): boolean =>
    now !== undefined && Math.abs(at - now.at) < nowWidth * (until - from);
  return (
    <div class={css.chart} style={{ '--rows': rows.length }} aria-busy={controls?.asked !== undefined}>
      <div class={`${css.chartRow} ${css.chartMarks}`}>
        <div class={css.chartTrack}>
          {marks.map((mark, i) => (
            <Moment
              key={i}
              {...{ mark, chart, controls }}
              id={`mark ${i} ${mark.at}`}
              end={marks[i + 1]?.at ?? until}
            />
          ))}
        </div>
      </div>
      {rows.map((row) => (
        <Row key={row.id} {...{ row, chart, controls }} />
      ))}
      <div class={`${css.chartRow} ${css.chartAxis}`}>
        <div class={css.chartTrack}>
          {ticks.map((tick, i) => (
            <Moment
              key={i}
              {...{ chart, controls }}
              mark={isCovered(tick) ? { ...tick, text: '' } : tick}
              id={`tick ${i}`}
              end={tick.at}
            />
          ))}
        </div>
      </div>
      {legend && (
        <p class={css.chartLegend} aria-hidden="true">
          {legend.map(({ look, icon, text, colour }) => (
            <span key={text} style={paintOf(colour)}>
              {look && <i class={css.piece} data-look={look} />}
              {icon}
              <span data-label={text} />
            </span>
          ))}
        </p>
      )}
      <div class={css.chartLines} aria-hidden="true">
        {ticks.map(({ at }) => line(css.tick, at))}
        {marks.map(({ at, isFault, icon }) => !icon && line(isFault ? css.fault : '', at))}
        {controls?.asked !== undefined && line(css.asked, controls.asked)}
        {now && line(css.now, now.at, now.text)}
      </div>
    </div>
  );
}

interface PartProps {
  chart: Chart;
  controls: ChartControls | undefined;
}

/** @param props.end how far its label may reach */
function Moment(props: PartProps & { mark: ChartMark; id: string; end: Micros }): JSX.Element {
  const { mark, id, end, chart, controls } = props;
  const { at, text, description, isFault, icon } = mark;
  if (icon)
    return (
      <span class={css.chartIcon} style={{ left: placeOf(chart, at, at).left }} title={description}>
        {icon}
      </span>
    );
  const look = { class: isFault ? `${css.chartMoment} ${css.fault}` : css.chartMoment, style: placeOf(chart, at, end) };
  const label = <span data-label={text} />;
  if (!controls || at > (chart.present?.at ?? Infinity))
    return (
      <span {...look} aria-hidden="true">
        {label}
      </span>
    );
  return (
    <button
      type="button"
      title={description}
      aria-label={`${description}. ${controls.showMoment}`}
      onClick={() => controls.show(at)}
      {...{ ...look, ...controls.targets.target(id) }}
    >
      {label}
    </button>
  );
}

function Row({ row, chart, controls }: PartProps & { row: ChartRow }): JSX.Element {
  const { id, name, isContinued, isSpacer, summary, scale, note, colour, pieces = [], items } = row;
  return (
    <div
      class={css.chartRow}
      role="group"
      aria-label={name.replaceAll('`', '')}
      aria-hidden={isSpacer}
      data-row={id}
      style={paintOf(colour)}
    >
      <span class={scale ? css.chartScale : css.chartName} aria-hidden="true">
        {scale?.map((value) => (
          <span key={value} data-label={value} />
        ))}
        {!scale && !isContinued && !isSpacer && <Label text={name} />}
      </span>
      {/* oxlint-disable-next-line jsx-a11y/no-static-element-interactions, jsx-a11y/click-events-have-key-events -- Keyboards use the marks and the ticks. */}
      <div
        class={controls ? `${css.chartTrack} ${css.pressable}` : css.chartTrack}
        onClick={({ target, currentTarget, clientX }) =>
          target === currentTarget && controls?.show(timeAt(chart, currentTarget, clientX))
        }
      >
        {summary && <span class="vh">{summary}</span>}
        <Pieces pieces={pieces} within={chart} />
        {note && <b class={css.chartNote}>{note}</b>}
        {controls && items.map((item) => <ChartItemView key={item.id} {...{ item, chart, controls }} />)}
      </div>
    </div>
  );
}
