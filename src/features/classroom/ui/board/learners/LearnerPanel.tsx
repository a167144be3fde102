import { useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { MoreMenu } from '../../../../../ui/controls/MoreMenu.tsx';
import { richText } from '../../../../../ui/controls/RichText.tsx';
import { fill, type Locale } from '../../../../../ui/words/index.ts';
import type { LearnerRow } from '../../../model/protocol.ts';
import { classWords } from '../../../words/index.ts';
import type { BoardState } from '../../state/board.ts';
import type { LessonChoice } from '../../teach/LessonOptions.tsx';
import { stepNumber } from '../../state/board-lessons.ts';
import { areHeldAlike, isAway, isStuck } from '../../state/board-order.ts';
import { durationInWords } from '../durations.ts';
import { HintBox } from './HintBox.tsx';
import { MirrorView } from './MirrorView.tsx';
import { ShowButton } from './ShowButton.tsx';
import { useShowGate } from './use-show-gate.tsx';
import * as badgeCss from '../../../../../ui/controls/badge.module.css';
import * as formsCss from '../../../../../ui/controls/forms.module.css';
import * as css from './learner-panel.module.css';

interface Props {
  readonly locale: Locale;
  readonly board: BoardState;
  readonly row: LearnerRow;
  readonly lesson: LessonChoice | undefined;
  /** The whole class. */
  readonly learners: readonly LearnerRow[];
  readonly now: number;
  readonly onRemove: () => void;
}

/** One learner: their cluster live, the condition that they are stuck on, and the teacher's ways to help. */
export function LearnerPanel({ locale, board, row, lesson, learners, now, onRemove }: Props): JSX.Element {
  const w = classWords[locale];
  const { id, name, standing, agreed, heldSince } = row;
  const [asked, setAsked] = useState(false);
  const gate = useShowGate(locale, board);
  const isRunning = !board.isReadOnly.value;
  const isHere = !isAway(row, now);
  const alike = learners.filter((other) => other === row || (!isAway(other, now) && areHeldAlike(row, other)));
  const askToType = (): void => {
    setAsked(true);
    void board.act({ type: 'ask' }, [id]);
  };
  return (
    <section class={css.learnerPanel} aria-label={fill(w.clusterOf, { name })}>
      <header>
        <div class={`row ${formsCss.wrapping}`}>
          <h2>{name}</h2>
          {isHere && lesson && heldSince !== undefined && (
            <span class={isStuck(row, now) ? `${badgeCss.badge} ${badgeCss.bad}` : badgeCss.badge}>
              {fill(w.timeOnStep, { time: durationInWords(now - heldSince, w), n: stepNumber(row, lesson) })}
            </span>
          )}
          <span class="grow" />
          {isRunning && isHere && !agreed && !standing?.shift && (
            <button type="button" class="btn s" onClick={askToType}>
              {asked ? w.askAgain : w.askToType}
            </button>
          )}
          {!board.isAssistant && (
            <MoreMenu id="learner-menu" label={w.moreForLearner}>
              {row.lab > 0 && isRunning && (
                <ShowButton
                  {...{ w, board }}
                  learner={id}
                  word={w.showToAll}
                  onShow={() => gate.show(id, lesson?.id)}
                />
              )}
              <button type="button" class="btn s danger" onClick={onRemove}>
                {w.remove}
              </button>
            </MoreMenu>
          )}
        </div>
        <p class="mute">
          {standing?.unmet && richText(standing.unmet.text[locale])}{' '}
          {standing && standing.hints > 0 && fill(w.hintsOpened, { n: standing.hints })}
        </p>
      </header>
      {row.lab > 0 ? (
        <MirrorView
          {...{ name, w, locale }}
          ask={(from, lab) => board.labOf(id, from, lab)}
          every={1000}
          steps={lesson?.steps}
          onInput={agreed && isRunning ? (terminal, keys) => void board.typeAlong(id, terminal, keys) : undefined}
        />
      ) : (
        <p class={`${css.mirror} ${css.none}`}>{w.noLabYet}</p>
      )}
      {isRunning && <HintBox {...{ locale, board, row, alike }} lesson={lesson?.id} />}
      {gate.dialog}
    </section>
  );
}
