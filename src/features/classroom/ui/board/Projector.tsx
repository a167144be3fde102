import { useEffect } from 'preact/hooks';
import type { JSX } from 'preact';
import type { LearnerRow } from '../../model/protocol.ts';
import type { BoardState } from '../state/board.ts';
import { classLesson } from '../state/board-lessons.ts';
import { isAttending } from '../state/board-order.ts';
import { placesIn } from '../state/tally.ts';
import { fill, type Locale } from '../../../../ui/words/index.ts';
import { agendaWords, planWords } from '../../../plans/words/index.ts';
import { classWords } from '../../words/index.ts';
import { Icon } from '../../../../ui/controls/icons.tsx';
import { Poll } from './Guesses.tsx';
import type { LessonChoice } from '../teach/LessonOptions.tsx';
import { Interlude, Screen } from '../../../plans/ui/slides/Screen.tsx';
import { ExamProgress } from './ExamProgress.tsx';
import { Places } from './Places.tsx';
import { JoinPanel } from './settings/JoinPanel.tsx';
import * as projectorCss from '../../../plans/ui/slides/projector.module.css';

/** The most lines for steps. Beyond that, steps share a line. */
const maxLines = 7;

interface Props {
  readonly locale: Locale;
  readonly board: BoardState;
  readonly lessons: readonly LessonChoice[];
  readonly onClose: () => void;
}

/** The board for the whole room. It shows how many learners are where, but never who they are. */
export function Projector({ locale, board, lessons, onClose }: Props): JSX.Element {
  const w = agendaWords[locale];
  const hasEnded = board.isReadOnly.value;
  const exam = hasEnded ? undefined : board.lastingAction('shift');
  // An exam has a clock of its own, so the plan waits.
  const agenda = hasEnded || exam?.shift ? undefined : board.agenda;
  const now = board.serverTime.value;
  const everyone = board.rows.value.filter(({ teacher }) => !teacher);
  const learners = everyone.filter((row) => hasEnded || isAttending(row, now));
  const item = agenda?.items[agenda.at];
  const isInterlude = agenda !== undefined && item?.folder === undefined;
  const shown = isInterlude || exam?.shift ? undefined : classLesson(board, lessons);
  const title = exam?.shift ? classWords[locale].tabs.exam : (shown?.name[locale] ?? classWords[locale].live);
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
          isLocked={hasEnded || !board.doorOpen.value}
        />
      }
      label={[shown?.label, item?.who && planWords[locale].formats[item.who]].filter(Boolean).join(' · ')}
      title={isInterlude ? (item?.title[locale] ?? w.thanks) : title}
      controls={
        <>
          <button type="button" class="btn s" autofocus onClick={onClose}>
            {w.toBoard}
          </button>
          {agenda && item && !board.isAssistant && (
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
      {exam?.shift && <ExamProgress {...{ locale, exam, now }} shift={exam.shift} learners={everyone} />}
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
  return (
    <Places locale={locale} lines={all}>
      {elsewhere > 0 && <p class={projectorCss.elsewhere}>{fill(w.elsewhere, { n: elsewhere })}</p>}
    </Places>
  );
}
