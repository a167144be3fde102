import { useEffect } from 'preact/hooks';
import type { JSX } from 'preact';
import type { LearnerRow } from '../../model/protocol.ts';
import type { BoardState } from '../state/board.ts';
import { placesIn } from '../state/tally.ts';
import { fill, type Locale } from '../../../../ui/words/index.ts';
import { agendaWords, planWords } from '../../../plans/words/index.ts';
import { classWords } from '../../words/index.ts';
import { Icon } from '../../../../ui/controls/icons.tsx';
import { Poll } from './Guesses.tsx';
import type { LessonChoice } from '../teach/LessonOptions.tsx';
import { Interlude, Screen } from '../../../plans/ui/slides/Screen.tsx';
import { JoinPanel } from './JoinPanel.tsx';

/** The most lines for steps, and the most hexagons in a line. Beyond these, steps share a line and people a hexagon. */
const [maxLines, maxHexagons] = [7, 30];

interface Props {
  readonly locale: Locale;
  readonly board: BoardState;
  readonly lesson: LessonChoice | undefined;
  readonly learners: readonly LearnerRow[];
  readonly onClose: () => void;
}

/** The board for the whole room. It shows how many learners are where, but never who they are. */
export function Projector({ locale, board, lesson, learners, onClose }: Props): JSX.Element {
  const w = agendaWords[locale];
  const { agenda } = board;
  const now = board.serverTime.value;
  const item = agenda?.items[agenda.at];
  const isInterlude = agenda !== undefined && item?.folder === undefined;
  const shown = isInterlude ? undefined : lesson;
  useEffect(() => {
    const closeOnEscape = ({ key }: KeyboardEvent): void => void (key === 'Escape' && onClose());
    document.addEventListener('keydown', closeOnEscape);
    return () => document.removeEventListener('keydown', closeOnEscape);
  }, [onClose]);
  return (
    <Screen
      {...{ locale, agenda, now }}
      invitation={
        <JoinPanel
          locale={locale}
          code={board.teacher.code}
          joined={learners.length}
          isLocked={!board.doorOpen.value}
        />
      }
      label={[shown?.label, item?.who && planWords[locale].formats[item.who]].filter(Boolean).join(' · ')}
      title={isInterlude ? (item?.title[locale] ?? w.thanks) : (shown?.name[locale] ?? classWords[locale].live)}
      controls={
        <>
          <button type="button" class="btn s" autofocus onClick={onClose}>
            {w.toBoard}
          </button>
          {agenda && item && (
            <button
              type="button"
              class="btn s"
              onClick={() => void board.setAgenda({ items: agenda.items, at: agenda.at + 1 })}
            >
              {w.next}
            </button>
          )}
        </>
      }
    >
      {isInterlude && <Interlude {...{ locale, agenda, now }} isLive />}
      {shown && <Progress {...{ locale, learners }} lesson={shown} planned={item?.steps} />}
      {shown && <Poll key={shown.id} {...{ locale, learners }} id={shown.id} planned={item?.steps} />}
    </Screen>
  );
}

function Progress(props: {
  locale: Locale;
  lesson: LessonChoice;
  planned: readonly string[] | undefined;
  learners: readonly LearnerRow[];
}): JSX.Element {
  const { locale, lesson, planned, learners } = props;
  const w = agendaWords[locale];
  const steps = lesson.steps.filter(({ id }) => planned?.includes(id) ?? true);
  const { atStep, finished, elsewhere } = placesIn(
    lesson.id,
    steps.map(({ id }) => id),
    learners,
  );
  const size = Math.max(1, Math.ceil(steps.length / maxLines));
  const lines = Array.from({ length: Math.ceil(steps.length / size) }, (_, line) => {
    const group = steps.slice(line * size, (line + 1) * size);
    const numbers = new Set([group[0]!, group.at(-1)!].map((step) => lesson.steps.indexOf(step) + 1));
    return {
      sign: [...numbers].join('–'),
      title: group.map(({ title }) => title).join(', '),
      count: atStep.slice(line * size, (line + 1) * size).reduce((sum, n) => sum + n, 0),
    };
  });
  const all = [...lines, { sign: <Icon name="check" />, title: w.finished, count: finished }];
  const people = Math.max(1, Math.ceil(learners.length / maxHexagons));
  const longest = Math.max(1, ...all.map(({ count }) => Math.ceil(count / people)));
  return (
    <section class="card">
      <h2>
        {w.where} <span>{fill(w.hexagon, { n: people })}</span>
      </h2>
      <ol class="places" style={{ '--longest': longest }}>
        {all.map(({ sign, title, count }, i) => (
          <li key={i}>
            <span class="sign num">{sign}</span>
            <span class="name">{title}</span>
            <b class="num">{count}</b>
            <span class="hexagons" aria-hidden="true">
              {Array.from({ length: Math.ceil(count / people) }, (_, n) => (
                <i key={n} />
              ))}
            </span>
          </li>
        ))}
      </ol>
      {elsewhere > 0 && <p class="elsewhere">{fill(w.elsewhere, { n: elsewhere })}</p>}
    </section>
  );
}
