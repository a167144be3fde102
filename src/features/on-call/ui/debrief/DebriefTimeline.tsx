import { Fragment, type JSX } from 'preact';
import type { Micros } from '../../../../client/phase.ts';
import { foldLooks, signOf, type Debrief, type DebriefEvent } from '../../model/debrief/debrief.ts';
import { eventWords, neverShown, printable, revealedLabel } from './incident-events.ts';
import { clockTime, type MarkerKind } from '../traffic-graph.ts';
import { fill, type Locale } from '../../../../ui/words/index.ts';
import { incidentDebriefWords } from '../../words/index.ts';
import { CommandWords } from '../../../../ui/controls/CommandWords.tsx';
import { Icon } from '../../../../ui/controls/icons.tsx';
import { richText } from '../../../../ui/controls/RichText.tsx';
import { MarkerGlyph, TrafficGraph } from '../TrafficGraph.tsx';
import * as badgeCss from '../../../../ui/controls/badge.module.css';
import * as boxCss from '../../../../ui/controls/box.module.css';
import * as css from './incident-review.module.css';

interface Props {
  debrief: Debrief;
  locale: Locale;
  onReplay: ((at: Micros) => void) | undefined;
}

function markerOf(event: DebriefEvent): MarkerKind {
  if (event.kind === 'activity') return signOf(event);
  return event.kind === 'paged' ? 'report' : event.kind === 'map' || event.kind === 'why' ? 'hint' : event.kind;
}

/** The graph of failed requests, and below it what happened, in order. */
export function DebriefTimeline(props: Props): JSX.Element {
  const { debrief, locale } = props;
  const w = incidentDebriefWords[locale];
  const { events, periods, pagedAt } = debrief;
  const markers = events.map((event) => ({ at: event.at, kind: markerOf(event) }));
  return (
    <section class={boxCss.box}>
      <header>
        <h2>{w.timeline}</h2>
        <span class={`${boxCss.aside} grow`}>{w.withFailures}</span>
        <span class={`${boxCss.aside} ${css.signs} hide-s`} aria-hidden="true">
          {(['looked', 'changed', 'revealed'] as const).map((kind) => (
            <span key={kind}>
              <MarkerGlyph kind={kind} />
              {w.signs[kind]}
            </span>
          ))}
        </span>
      </header>
      <TrafficGraph {...{ locale, periods, markers }} origin={pagedAt} />
      <ol class={css.events}>
        {foldLooks(events).map((row, index) =>
          row.kind === 'looks' ? (
            <li key={index}>
              <details>
                <summary class={css.event}>
                  <span class={css.when}>{clockTime(row.at - pagedAt)}</span>
                  <span class={css.sign}>
                    <MarkerGlyph kind="looked" size={14} />
                  </span>
                  <span class={css.what}>{fill(w.events.looks, { n: row.events.length })}</span>
                  <Icon name="down" size={14} />
                </summary>
                <ol>
                  {row.events.map((event, i) => (
                    <EventRow key={i} {...props} event={event} />
                  ))}
                </ol>
              </details>
            </li>
          ) : (
            <EventRow key={index} {...props} event={row} />
          ),
        )}
      </ol>
      {neverShown(debrief, locale).map((text) => (
        <p class={css.neverShown} key={text}>
          {text}
        </p>
      ))}
    </section>
  );
}

function EventRow({ debrief, locale, onReplay, event }: Props & { event: DebriefEvent }): JSX.Element {
  const w = incidentDebriefWords[locale];
  const { lead, text, typed, place, note } = eventWords(debrief, event, locale);
  const time = clockTime(event.at - debrief.pagedAt);
  const revealed = event.kind === 'activity' ? event.revealed : [];
  return (
    <li class={revealed.length > 0 ? `${css.event} ${css.revealing}` : css.event}>
      <span class={css.when}>{time}</span>
      <span class={css.sign}>
        <MarkerGlyph kind={markerOf(event)} size={14} />
      </span>
      <div class={css.what}>
        {event.kind === 'activity' && <span class="vh">{w.signs[signOf(event)]}: </span>}
        {text !== undefined && (
          <span>
            {lead !== undefined && <b>{lead} </b>}
            {richText(text)}
          </span>
        )}
        {typed !== undefined && (
          <pre class={css.typed}>
            <CommandWords line={printable(typed)} />
          </pre>
        )}
        {place !== undefined && <span class={css.place}>{place}</span>}
        {note !== undefined && <span class={css.outcome}>{note}</span>}
        {revealed.map(({ fault, line }) => (
          <Fragment key={fault}>
            <span class={badgeCss.badge}>{revealedLabel(debrief, fault, locale)}</span>
            <Evidence line={line} pattern={debrief.incident.faults[fault]!.evidence} />
          </Fragment>
        ))}
      </div>
      {/* A replay can't begin before the report. */}
      {onReplay && event.kind !== 'broke' && (
        <button
          type="button"
          class="btn s quiet"
          aria-label={fill(w.replayFrom, { time })}
          onClick={() => onReplay(replayTime(event))}
        >
          <Icon name="undo" size={14} />
          <span class="hide-s">{w.replay}</span>
        </button>
      )}
    </li>
  );
}

/** A line of output, with the words that matter in bold. */
function Evidence({ line, pattern }: { line: string; pattern: RegExp }): JSX.Element {
  const start = Math.max(0, line.search(pattern));
  const end = start + (line.match(pattern)?.[0].length ?? 0);
  return (
    <pre class={css.evidence}>
      {printable(line.slice(0, start))}
      <mark>{printable(line.slice(start, end))}</mark>
      {printable(line.slice(end))}
    </pre>
  );
}

/** The time that a terminal needs to show its first prompt. */
const promptTime: Micros = 100_000;

/** A look opens with its output on the screen. A change opens as it begins, so that Play shows what it does. */
function replayTime(event: DebriefEvent): Micros {
  if (event.kind === 'paged') return event.at + promptTime;
  if (event.kind !== 'activity') return event.at;
  const { activity } = event;
  return (activity.kind === 'command' && signOf(event) !== 'changed' ? activity.end?.at : undefined) ?? event.at;
}
