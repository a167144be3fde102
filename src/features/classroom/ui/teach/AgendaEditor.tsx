import { useEffect, useRef, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { startTimes, withoutItem, withSwap } from '../../../plans/model/agenda.ts';
import { agendaLimits, type Agenda, type AgendaItem } from '../../../plans/model/agenda.ts';
import type { Who } from '../../../plans/model/plan.ts';
import { clockAfter, timeOfDay } from '../../../plans/model/clock.ts';
import { pageAddress } from '../../../../ui/layout/site-root.ts';
import { fill, type Locale } from '../../../../ui/words/index.ts';
import { agendaWords, planWords } from '../../../plans/words/index.ts';
import { classWords } from '../../words/index.ts';
import { Icon } from '../../../../ui/controls/icons.tsx';
import { itemOf, LessonOptions, type LessonChoice } from './LessonOptions.tsx';
import type { PlanChoice } from '../../../plans/model/agenda.ts';
import * as css from '../class.module.css';
import * as formsCss from '../../../../ui/controls/forms.module.css';

interface Props {
  readonly locale: Locale;
  readonly lessons: readonly LessonChoice[];
  readonly plans: readonly PlanChoice[];
  readonly agenda: Agenda;
  /** The time, once the class has begun. Until then, times count from the beginning. */
  readonly now?: number;
  readonly onChange: (agenda: Agenda) => void;
}

const { ko, en } = agendaWords;
/** The items that need no lesson. */
const others: readonly AgendaItem[] = [
  { kind: 'joining', title: { ko: ko.joining, en: en.joining }, minutes: 10 },
  { kind: 'talk', title: { ko: ko.talk, en: en.talk }, minutes: 10 },
  { kind: 'pause', title: { ko: planWords.ko.pauses.short, en: planWords.en.pauses.short }, minutes: 15 },
  { kind: 'pause', title: { ko: planWords.ko.pauses.lunch, en: planWords.en.pauses.lunch }, minutes: 60 },
];

const outlineOf = ({ items, at }: Agenda): string => JSON.stringify([at, items.map(({ title }) => title.en)]);

/** The items of a plan, which the teacher can add, drop, reorder and give more or less time. */
export function AgendaEditor({ locale, lessons, plans, agenda, now, onChange: save }: Props): JSX.Element {
  const w = agendaWords[locale];
  const { items } = agenda;
  const list = useRef<HTMLOListElement>(null);
  const undoButton = useRef<HTMLButtonElement>(null);
  const [dropped, setDropped] = useState<{ index: number; title: string; before: Agenda }>();
  useEffect(() => undoButton.current?.focus(), [dropped]);
  const onChange = (changed: Agenda): void => {
    setDropped(undefined);
    save(changed);
  };
  const drop = (index: number, title: string): void => {
    save(withoutItem(agenda, index));
    setDropped({ index, title, before: agenda });
  };
  // Undo is offered until the plan changes again, here or on another board.
  const canUndo = dropped !== undefined && outlineOf(withoutItem(dropped.before, dropped.index)) === outlineOf(agenda);
  const undo = ({ index, before }: NonNullable<typeof dropped>): void => {
    const restored = items.toSpliced(index, 0, before.items[index]!);
    // If it was the current item, learners have to be sent back to it.
    onChange(index === before.at ? { items: restored, at: index } : { ...agenda, items: restored, at: before.at });
    list.current?.focus();
  };
  const isLive = now !== undefined;
  const starts = startTimes(agenda, now ?? 0);
  const timeOf = (i: number): string => {
    const start = starts[i];
    if (start === undefined) return w.done;
    return isLive ? timeOfDay(start) : clockAfter('0:00', start / 60_000);
  };
  const add = (value: string): void => {
    const lesson = lessons.find(({ folder }) => folder === value);
    const other = others.filter((_, i) => `other:${i}` === value);
    const added = lesson ? [itemOf(lesson)] : (plans.find(({ id }) => `plan:${id}` === value)?.items ?? other);
    const all = [...items, ...added].slice(0, agendaLimits.items);
    // A class that was over goes on with the first new item.
    onChange(agenda.at < items.length ? { ...agenda, items: all } : { items: all, at: agenda.at });
  };
  const move = (from: number, to: number, button: 'up' | 'down'): void => {
    if (!items[to]) return;
    onChange(withSwap(agenda, Math.min(from, to)));
    // The focus goes with the item, so that the same key moves it further.
    list.current?.children[to]?.querySelector<HTMLElement>(`[data-move=${button}]`)?.focus();
  };
  return (
    <div class={css.agendaEditor}>
      <ol ref={list} tabIndex={-1}>
        {items.map((item, i) => {
          const title = lessons.find(({ folder }) => folder === item.folder)?.title ?? item.title[locale];
          const change = (changes: Partial<AgendaItem>): void =>
            onChange({ ...agenda, items: items.with(i, { ...item, ...changes }) });
          return (
            <li key={i} aria-current={isLive && i === agenda.at ? 'step' : undefined}>
              <span class={`num ${css.when}`}>{timeOf(i)}</span>
              <span class={css.what}>
                {isLive ? (
                  <button
                    type="button"
                    class={css.link}
                    aria-label={fill(w.goTo, { title })}
                    onClick={() => onChange({ items, at: i })}
                  >
                    {title}
                  </button>
                ) : (
                  title
                )}{' '}
                {item.steps && <small>{fill(w.someSteps, { n: item.steps.length })}</small>}
              </span>
              <ItemFields {...{ locale, item, title }} onChange={change} />
              <span class={css.moves}>
                <button
                  type="button"
                  class="btn s quiet"
                  data-move="up"
                  aria-label={fill(w.up, { title })}
                  aria-disabled={i === 0}
                  onClick={() => move(i, i - 1, 'up')}
                >
                  <Icon name="up" />
                </button>
                <button
                  type="button"
                  class="btn s quiet"
                  data-move="down"
                  aria-label={fill(w.down, { title })}
                  aria-disabled={i === items.length - 1}
                  onClick={() => move(i, i + 1, 'down')}
                >
                  <Icon name="down" />
                </button>
                <button
                  type="button"
                  class="btn s quiet"
                  aria-label={fill(w.drop, { title })}
                  onClick={() => drop(i, title)}
                >
                  <Icon name="minus" />
                </button>
              </span>
            </li>
          );
        })}
      </ol>
      <p class={`row ${formsCss.wrapping}`}>
        <span role="status">{canUndo && fill(w.dropped, { title: dropped.title })}</span>
        {canUndo && (
          <button type="button" class="btn s" ref={undoButton} onClick={() => undo(dropped)}>
            {classWords[locale].undo}
          </button>
        )}
      </p>
      <div class="row">
        <select
          aria-label={w.add}
          value=""
          disabled={items.length >= agendaLimits.items}
          onChange={({ currentTarget: select }) => {
            const { value } = select;
            select.value = '';
            add(value);
          }}
        >
          <option value="">{w.add}</option>
          {others.map(({ title }, i) => (
            <option key={i} value={`other:${i}`}>
              {title[locale]}
            </option>
          ))}
          <LessonOptions w={classWords[locale]} lessons={lessons} />
          {plans.length > 0 && (
            <optgroup label={planWords[locale].plans}>
              {plans.map(({ id, title }) => (
                <option key={id} value={`plan:${id}`}>
                  {title}
                </option>
              ))}
            </optgroup>
          )}
        </select>
        {items.length > 0 && <span class="num">{fill(isLive ? w.ends : w.total, { time: timeOf(items.length) })}</span>}
      </div>
    </div>
  );
}

function ItemFields(props: {
  locale: Locale;
  item: AgendaItem;
  title: string;
  onChange: (changes: Partial<AgendaItem>) => void;
}): JSX.Element {
  const { locale, item, title, onChange } = props;
  const w = agendaWords[locale];
  const { formats, minutes } = planWords[locale];
  // Up to two hours, in fives.
  const lengths = [...new Set([...Array.from({ length: 24 }, (_, i) => 5 * (i + 1)), item.minutes])];
  return (
    <span class={css.settings}>
      {item.who && (
        <select
          aria-label={fill(w.formatOf, { title })}
          value={item.who}
          onChange={(event) => onChange({ who: event.currentTarget.value as Who })}
        >
          {Object.entries(formats).map(([who, label]) => (
            <option key={who} value={who}>
              {label}
            </option>
          ))}
        </select>
      )}
      <select
        aria-label={fill(w.minutesOf, { title })}
        value={item.minutes}
        onChange={(event) => onChange({ minutes: Number(event.currentTarget.value) })}
      >
        {lengths.map((n) => (
          <option key={n} value={n}>
            {fill(minutes, { n })}
          </option>
        ))}
      </select>
    </span>
  );
}

/** Leads to the handouts of a plan's lessons. Challenges have none. */
export function BookletLink({ locale, items }: { locale: Locale; items: readonly AgendaItem[] }): JSX.Element | null {
  const ids = items.flatMap(({ folder }) => (folder === undefined || folder.includes('/') ? [] : folder));
  if (ids.length === 0) return null;
  return (
    <a class="btn" href={pageAddress(`teach/handouts/?lessons=${ids.join(',')}`)} target="_blank">
      {planWords[locale].booklet}
    </a>
  );
}
