import { useLayoutEffect } from 'preact/hooks';
import type { ComponentChildren, JSX } from 'preact';
import { startTimes } from '../../model/agenda.ts';
import type { Agenda } from '../../model/agenda.ts';
import { timeOfDay } from '../../model/clock.ts';
import { siteRoot } from '../../../../ui/layout/site-root.ts';
import { fill, type Locale } from '../../../../ui/words/index.ts';
import { agendaWords, planWords } from '../../words/index.ts';
import { richText } from '../../../../ui/controls/RichText.tsx';
import { TimeLeft } from './TimeLeft.tsx';
import { useFit } from './use-fit.ts';
import * as css from './projector.module.css';

/* What the projector view and the slides between lessons share. */

interface Props {
  readonly locale: Locale;
  /** How to join the live class, if there is one. */
  readonly invitation: ComponentChildren;
  readonly agenda: Agenda | undefined;
  readonly now: number;
  /** The line above the title. */
  readonly label?: string;
  readonly title: string;
  readonly controls: ComponentChildren;
  readonly children: ComponentChildren;
}

/** One screen for the whole room, which scales with the window and never scrolls. */
export function Screen({ locale, invitation, agenda, now, label, title, controls, children }: Props): JSX.Element {
  const w = agendaWords[locale];
  useLayoutEffect(() => {
    document.documentElement.classList.add('projecting');
    return () => document.documentElement.classList.remove('projecting');
  }, []);
  return (
    <div class={css.projector}>
      {invitation}
      <div class={css.now}>
        <div class="grow">
          <p>{label}</p>
          <h1>{title}</h1>
        </div>
        <div class={css.timer}>
          <p class="num">{fill(w.timeNow, { time: timeOfDay(now) })}</p>
          {agenda && <TimeLeft {...{ locale, agenda, now }} />}
        </div>
      </div>
      <div class={css.panels}>{children}</div>
      {agenda && <Coming {...{ locale, agenda, now }} />}
      <div class={css.controls}>{controls}</div>
    </div>
  );
}

/** The previous item of the plan, the current one, and the next two. */
function Coming({ locale, agenda, now }: { locale: Locale; agenda: Agenda; now: number }): JSX.Element {
  const w = agendaWords[locale];
  const { items, at, since = now } = agenda;
  const first = Math.max(0, Math.min(at - 1, items.length - 3));
  const states = { [at - 1]: w.done, [at]: w.now, [at + 1]: w.next };
  return (
    <ol class={css.coming} aria-label={w.plan}>
      {startTimes(agenda, now)
        .slice(first, first + 4)
        .map((start, offset) => {
          const i = first + offset;
          const item = items[i];
          const done = i === at && item ? (now - since) / (item.minutes * 60_000) : Number(i <= at);
          return (
            <li
              key={i}
              aria-current={i === at ? 'step' : undefined}
              style={{ '--done': `${Math.min(1, done) * 100}%` }}
            >
              <span class="num">
                {start === undefined ? w.done : [timeOfDay(start), states[i]].filter(Boolean).join(' · ')}
              </span>
              {item?.title[locale] ?? planWords[locale].end}
            </li>
          );
        })}
    </ol>
  );
}

/** What the room sees during an item without a lesson, and after the last item. */
export function Interlude({
  locale,
  agenda,
  now,
  isLive,
}: {
  locale: Locale;
  agenda: Agenda;
  now: number;
  isLive: boolean;
}): JSX.Element {
  const w = agendaWords[locale];
  const { items, at } = agenda;
  const item = items[at];
  const lessons = items.filter(({ folder }) => folder !== undefined);
  const card = useFit();
  const listsLessons = !item || item.kind === 'joining';
  return (
    <section class={css.interlude} ref={card}>
      {item?.kind === 'pause' && (
        <p class={css.large}>{fill(w.backAt, { time: timeOfDay(startTimes(agenda, now)[at + 1]!) })}</p>
      )}
      {item?.asks?.map(({ asks }) => (
        <p class={css.question} key={asks.en}>
          {richText(asks[locale])}
        </p>
      ))}
      {item?.kind === 'joining' && (
        <p class={css.question}>{isLive ? w.howToJoin : fill(w.howToOpen, { address: siteAddress() })}</p>
      )}
      {listsLessons && lessons.length > 0 && (
        <>
          <h2>{item ? w.today : w.covered}</h2>
          <ul>
            {lessons.map(({ title }, i) => (
              <li key={i}>{title[locale]}</li>
            ))}
          </ul>
        </>
      )}
    </section>
  );
}

function siteAddress(): string {
  const { host, pathname } = siteRoot();
  return `${host}${pathname}`.replace(/\/$/, '');
}
