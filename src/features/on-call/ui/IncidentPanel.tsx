import type { ComponentChildren, JSX } from 'preact';
import type { Micros } from '../../../client/phase.ts';
import type { Incident } from '../model/incident.ts';
import { clockTime, markersOf, percent, recentShare, type MarkerKind } from './traffic-graph.ts';
import type { IncidentAttempt } from './state/incident.ts';
import { fill } from '../../../ui/words/index.ts';
import { incidentWords } from '../words/index.ts';
import { Icon } from '../../../ui/controls/icons.tsx';
import { useLab } from '../../../ui/lab/context.tsx';
import { Progress } from '../../../ui/controls/Progress.tsx';
import { richText } from '../../../ui/controls/RichText.tsx';
import { TrafficGraph } from './TrafficGraph.tsx';
import { WhyButton } from '../../../ui/lab/why/WhyButton.tsx';
import * as boxCss from '../../../ui/controls/box.module.css';
import * as goalCss from '../../../ui/lesson/goal/goal.module.css';
import * as css from './incident.module.css';
import * as workCss from '../../../ui/lab/work.module.css';

interface Props {
  attempt: IncidentAttempt;
  /** The line above the title. By default it has the incident's number and difficulty. */
  eyebrow?: string | undefined;
  /** Reads the time on the clock. */
  time: () => Micros;
  hasHints: boolean;
  /** What follows the graph. */
  children?: ComponentChildren;
}

/** What the learner knows about an incident: the report, the briefing, and the requests that fail. */
export function IncidentPanel({ attempt, eyebrow, time, hasHints, children }: Props): JSX.Element {
  const { locale } = useLab();
  const w = incidentWords[locale];
  const { incident } = attempt;
  const { seed, difficulty } = incident.id;
  return (
    <>
      <h1 class="vh" id="_top">
        {incident.title[locale]}
      </h1>
      {/* It can scroll without containing anything that takes the focus. */}
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex */}
      <div class={workCss.body} id="text" role="region" aria-label={w.tab} tabIndex={0}>
        <div class={css.incidentHead}>
          <div class="grow">
            <p class="faint">{eyebrow ?? `${fill(w.number, { n: seed })} · ${w.difficulties[difficulty]}`}</p>
            <p class={css.incidentTitle} aria-hidden="true">
              {incident.title[locale]}
            </p>
          </div>
          <p class={css.incidentClock} role="timer">
            <small>{w.elapsed}</small> <Clock time={time} />
          </p>
        </div>
        <Report incident={incident} />
        <Traffic attempt={attempt} legend={hasHints ? ['looked', 'changed', 'hint'] : ['looked', 'changed']} />
        <details class={`${boxCss.box} ${goalCss.folding} ${css.briefing}`}>
          <summary>
            <span class="grow">{w.briefing}</span>
            <Icon name="down" size={14} />
          </summary>
          <div class={boxCss.inside}>{paragraphs(incident.briefing[locale])}</div>
        </details>
        <p class="mute">{w.hardware}</p>
        {children}
      </div>
    </>
  );
}

/** A component of its own, because it's redrawn every second. */
export const Clock = ({ time }: { time: () => Micros }): JSX.Element => <span class="num">{clockTime(time())}</span>;

const paragraphs = (text: string): JSX.Element[] =>
  text.split('\n\n').map((each, i) => <p key={i}>{richText(each)}</p>);

function Report({ incident: { report } }: { incident: Incident }): JSX.Element {
  const { locale } = useLab();
  const author = report.author[locale];
  const initials = author.split(' ').map(([first]) => first);
  return (
    <section class={`${boxCss.box} ${css.incidentReport}`} aria-label={incidentWords[locale].report}>
      <span class={css.avatar} aria-hidden="true">
        {initials.slice(0, 2)}
      </span>
      <p class="row">
        <b>{author}</b> <span class="faint grow">{report.team[locale]}</span> <small>{clockTime(0)}</small>
      </p>
      <div>{paragraphs(report.text[locale])}</div>
    </section>
  );
}

/** The share of requests that failed in the last 30 seconds. */
export function RecentFailures({ attempt }: { attempt: IncidentAttempt }): JSX.Element {
  const share = recentShare(attempt.traffic?.periods ?? []);
  if (share === undefined) return <b class={css.failureRate}>–</b>;
  return <b class={`${css.failureRate} ${share > 0 ? css.failing : css.healthy}`}>{percent(share)}%</b>;
}

/** There are no requests to count until the lab is set up. It's redrawn for each of the set-up's commands. */
function TrafficHeader({ attempt }: { attempt: IncidentAttempt }): JSX.Element {
  const { locale } = useLab();
  const w = incidentWords[locale].traffic;
  const share = attempt.setUpShare;
  return share === undefined ? (
    <header>
      <h2 class="grow">{w.title}</h2>
      <RecentFailures attempt={attempt} /> <span class={boxCss.aside}>{w.recently}</span>
    </header>
  ) : (
    <header>
      <h2 class="grow">{w.settingUp}</h2>
      <Progress {...{ locale, share }} label={w.settingUp} />
    </header>
  );
}

function Traffic({ attempt, legend }: { attempt: IncidentAttempt; legend: readonly MarkerKind[] }): JSX.Element {
  const { locale, why } = useLab();
  const w = incidentWords[locale].traffic;
  const { traffic, record } = attempt;
  return (
    <section class={boxCss.box}>
      <TrafficHeader attempt={attempt} />
      <TrafficGraph
        {...{ locale, legend }}
        periods={traffic?.periods ?? []}
        markers={traffic ? markersOf(record) : []}
        origin={record.pagedAt ?? 0}
        isLive
      />
      {why.isOffered.value && traffic?.lastFailure && (
        <div class={boxCss.inside}>
          <p>
            {w.lastFailure} <WhyButton question={{ about: 'traffic' }} />
          </p>
        </div>
      )}
    </section>
  );
}
