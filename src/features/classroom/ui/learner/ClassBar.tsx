import { useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { fill, type Locale } from '../../../../ui/words/index.ts';
import { classWords, peopleWords } from '../../words/index.ts';
import type { Learner } from '../state/learner.ts';
import { pageAddress } from '../../../../ui/layout/site-root.ts';
import type { ClassShift } from '../exam/class-shift.ts';
import { ExamTimer, ShiftNotes } from '../exam/ShiftNotes.tsx';
import { HomeworkButton } from '../marks/Homework.tsx';
import { MirrorView } from '../board/learners/MirrorView.tsx';
import { OwnComputer } from '../people/OwnComputer.tsx';
import { signOutWarning } from '../people/sign-out-warning.ts';
import { storedMembership } from '../state/membership.ts';
import { WorkNotes } from '../people/WorkNotes.tsx';
import { TeacherText } from '../../../plans/ui/slides/TeacherText.tsx';
import { Asked } from './Asked.tsx';
import { NewWindow } from './NewWindow.tsx';
import * as css from '../class.module.css';

interface Props {
  locale: Locale;
  learner: Learner;
  /** The shift that the page is showing. */
  openShift?: ClassShift | undefined;
}

/** The learner's bar about their class, below the top bar of every page with a lab. */
export function ClassBar({ locale, learner, openShift }: Props): JSX.Element {
  const { notes, isHandRaised, isPausedByTeacher, isAskedToType, allowsTyping, isWatching, isLate, hasEnded } = learner;
  const { code } = learner.member;
  const { name } = learner.copy.who.value;
  const w = classWords[locale];
  const pw = peopleWords[locale];
  const { isRemembered } = storedMembership() ?? learner.member;
  const [isAnswered, setAnswered] = useState(false);
  const [aside, setAside] = useState(false);
  const [cannotLeave, setCannotLeave] = useState(false);
  const [isLeaving, setLeaving] = useState(false);
  const leave = (): void => void learner.leave().then((hasLeft) => setCannotLeave(!hasLeft));
  const isRemoved = learner.isRemoved.value;
  const solved = learner.copy.solved.value;
  const isReplaced = learner.isReplaced.value;
  const isDeleted = learner.isDeleted.value;
  const isIn = !hasEnded.value && !isDeleted && !isRemoved && !isReplaced;
  const isOnBreak = learner.isOnBreak.value && !learner.shift.value;
  const shownNotes = notes.value.filter(({ type }) => !isOnBreak || type !== 'lesson');
  const dismiss = (n: number): void => {
    notes.value = notes.value.filter((note) => note.n !== n);
  };
  return (
    <section class={css.classBar} aria-label={fill(w.inClass, { code, name })}>
      <div class="row">
        <span class={`${css.member} hide-s`}>{fill(w.inClass, { code, name })}</span>
        <a class={`${css.member} clip only-s`} href={pageAddress('join/')} aria-label={`${pw.myClass}: ${name}`}>
          <b>{name}</b>
        </a>
        {isIn && solved && <span class="mute hide-s">{pw.solved[solved]}</span>}
        <ExamTimer {...{ locale, openShift }} />
        {isIn && !learner.shift.value && <HomeworkButton locale={locale} token={learner.member.token} />}
        {isIn && top !== self && <NewWindow locale={locale} token={learner.member.token} />}
        {!isDeleted && (
          <a class="btn s quiet hide-s" href={pageAddress('join/')}>
            {pw.myClass}
          </a>
        )}
        {isIn && (
          <button
            type="button"
            class="btn s"
            aria-pressed={isHandRaised.value}
            onClick={() => (isHandRaised.value = !isHandRaised.value)}
          >
            {isHandRaised.value ? w.raised : w.raise}
          </button>
        )}
        <button type="button" class="btn s quiet" onClick={isRemembered ? leave : () => setLeaving(true)}>
          {isRemembered ? w.leave : pw.signOutLabel}
        </button>
      </div>
      <div class={css.notes} role="status">
        {isLeaving && (
          <Asked
            text={isDeleted ? w.deleted : signOutWarning(pw, learner.member, learner.copy)}
            onChosen={() => setLeaving(false)}
            choices={[
              [w.cancel, () => undefined],
              [pw.myClass, () => location.assign(pageAddress('join/'))],
              [pw.signOutNow, leave],
            ]}
          />
        )}
        {hasEnded.value && <p class={css.note}>{w.ended}</p>}
        {isDeleted && !isLeaving && <p class={css.note}>{w.deleted}</p>}
        {isRemoved && <p class={css.note}>{w.youWereRemoved}</p>}
        {isReplaced && <p class={css.note}>{pw.replaced}</p>}
        {isOnBreak && <p class={css.note}>{pw.onBreak}</p>}
        {!hasEnded.value && <WorkNotes w={pw} copy={learner.copy} />}
        {cannotLeave && <p class={css.warn}>{w.noStorage}</p>}
        {(isLate.value || (isIn && openShift?.isDisconnected)) && !isDeleted && !learner.copy.isSolvedUnsent && (
          <p class={css.warn}>{w.late}</p>
        )}
        {learner.isShown.value && <p class={`${css.note} ${css.paused}`}>{w.shown}</p>}
        {isPausedByTeacher.value && <p class={`${css.note} ${css.paused}`}>{w.paused}</p>}
        <ShiftNotes {...{ locale, learner, openShift }} />
        {isAskedToType.value && (
          <Asked
            text={w.asks}
            onChosen={() => (isAskedToType.value = false)}
            choices={[
              [w.allow, () => (allowsTyping.value = true)],
              [w.refuse, () => undefined],
            ]}
          />
        )}
        {allowsTyping.value && <Asked text={w.typing} choices={[[w.stopTyping, () => (allowsTyping.value = false)]]} />}
        {shownNotes.toReversed().map(({ n, type, text, title }) => (
          <div class={`row ${css.note}`} key={n}>
            <p class="grow">
              {type === 'lesson' ? (
                <>
                  {title === undefined ? w.goOn : fill(w.goOnTo, { title })}{' '}
                  <a href={pageAddress(`${text}/`)}>{w.goThere}</a>
                </>
              ) : (
                <>
                  <b>{w[type]}</b> <TeacherText text={text} />
                </>
              )}
            </p>
            <button type="button" class="btn s quiet" onClick={() => dismiss(n)}>
              {w.dismiss}
            </button>
          </div>
        ))}
        {isRemembered === undefined && !isDeleted && !isAnswered && (
          <OwnComputer
            w={pw}
            isRemembered={undefined}
            onChange={(isOwn) => void learner.remember(isOwn).then(() => setAnswered(true))}
          />
        )}
      </div>
      {isWatching.value && (
        <div class={`${css.looked} ${aside ? css.aside : ''}`}>
          <div class="row">
            <h2 class="grow">{w.looked}</h2>
            <button type="button" class="btn s" aria-expanded={!aside} onClick={() => setAside(!aside)}>
              {aside ? w.lookAgain : w.ownAgain}
            </button>
          </div>
          <MirrorView
            name={w.teacher}
            w={w}
            locale={locale}
            ask={(from, lab) => learner.shownLab(from, lab)}
            every={1000}
          />
        </div>
      )}
    </section>
  );
}
