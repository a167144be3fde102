import { Fragment, type JSX } from 'preact';
import type { Release, ServiceChange } from '../model/index.ts';
import { failuresOf, type Chart, type Lane } from './state/chart.ts';
import { fill } from '../../../ui/words/index.ts';
import { useRehearsal } from './context.ts';
import { colorsOf, ServiceName } from './parts.tsx';

/** A step line through a lane's numbers of tasks, in a box that's `length` wide and 32 high. */
function pathOf({ steps, most }: Lane, length: number): string {
  const y = (tasks: number): number => 32 - (30 * tasks) / most;
  return `${steps.map(([at, tasks], i) => (i === 0 ? `M0 ${y(tasks)}` : `H${at}V${y(tasks)}`)).join('')}H${length}`;
}

/** The number of tasks and the failed requests over the course of a release. */
export function ReleaseChart(props: {
  chart: Chart;
  release: Release;
  changes: readonly ServiceChange[];
}): JSX.Element {
  const { chart, release, changes } = props;
  const { length, ticks, lanes, omitted, outages } = chart;
  const w = useRehearsal().w.chart;
  const percent = (seconds: number): string => `${(100 * seconds) / length}%`;
  const requests = failuresOf(release.services);
  const ends = ({ steps }: Lane) => ({ first: steps[0]![1], last: steps.at(-1)![1] });
  const description = [
    ...lanes.map((lane) => fill(w.lane, { service: lane.service, fewest: lane.fewest, ...ends(lane) })),
    ...(requests.asked > 0 ? [`${w.failed}: ${fill(w.requests, requests)}`] : []),
  ].join(' ');
  return (
    <section class="box">
      <header>
        <h3>{release.isNext ? w.nextTitle : w.title}</h3>
        <span class="aside">{w.about}</span>
      </header>
      <div class="release-chart" role="img" aria-label={description}>
        {lanes.map((lane) => (
          <Fragment key={lane.service}>
            <ServiceName changes={changes} service={lane.service} />
            <div class="plot" style={colorsOf(changes, lane.service)}>
              <svg viewBox={`0 0 ${length} 32`} preserveAspectRatio="none">
                <path class="area" d={`${pathOf(lane, length)}V32H0z`} />
                <path class="edge" d={pathOf(lane, length)} />
              </svg>
              <b>{ends(lane).first}</b>
              {lane.fewest === 0 && ends(lane).first > 0 && (
                <b class="zero" style={{ left: `max(2em, ${percent(lane.steps.find(([, n]) => n === 0)?.[0] ?? 0)})` }}>
                  0
                </b>
              )}
              <b>{ends(lane).last}</b>
            </div>
          </Fragment>
        ))}
        {requests.asked > 0 && (
          <>
            <span class="mute">{w.failed}</span>
            <div class="plot failures">
              {outages.map(([from, to], i) => (
                <i key={i} style={{ left: percent(from), width: percent(to - from) }} />
              ))}
              <b class={requests.lost > 0 ? 'lost' : undefined}>{fill(w.requests, requests)}</b>
            </div>
          </>
        )}
        <div class="axis">
          {ticks.map((n) => (
            <span key={n} style={{ left: percent(n) }}>
              {n === 0 ? n : fill(w.seconds, { n })}
            </span>
          ))}
        </div>
      </div>
      {omitted > 0 && <p class="in mute">{fill(w.omitted, { n: omitted })}</p>}
    </section>
  );
}
