import type { JSX } from 'preact';
import { useContext, useEffect, useRef } from 'preact/hooks';
import type { LessonRunner } from '../../../client/lesson-runner.ts';
import { progressKey } from '../../../client/storage/progress-store.ts';
import type { Role } from '../../../lessons/model/roles.ts';
import { readResult, resultKey } from '../../challenge/challenge-result.ts';
import { richText } from '../../controls/RichText.tsx';
import { island, LabContext } from '../../lab/context.tsx';
import { isDone, storedLesson } from '../../storage/course-progress.ts';
import { fill, type Locale } from '../../words/index.ts';
import { finishWords } from '../../words/sections/finish.ts';
import { goToStep } from '../steps/go-to-step.ts';
import { milestoneOf, type Milestone } from './milestone.ts';
import * as css from './finish.module.css';

interface Props {
  locale: Locale;
  parts: readonly {
    readonly title: string;
    readonly outcome?: string | undefined;
    readonly optional?: true | undefined;
    /** Each lesson's steps as `revisionsAsText` writes them, by its ID. */
    readonly lessons: readonly (readonly [id: string, revisions: string, role: Role])[];
  }[];
  /** Those that the course offers, each with the lesson that prepares for it. */
  challenges: readonly { readonly id: string; readonly title: string; readonly after: string }[];
  hasOnCall: boolean;
}

/** The number of challenges that one card invites to. */
const mostChallenges = 2;

/** Marks the end of a lesson, a part or the course, with what the learner can now do and where to try it. */
function FinishCard({ locale, parts, challenges, hasOnCall }: Props): JSX.Element | null {
  const page = useContext(LabContext);
  const runner = page?.lesson;
  const w = finishWords[locale];
  const id = runner?.lesson.id ?? '';
  const part = parts.find(({ lessons }) => lessons.some(([each]) => each === id));
  const idsOf = ({ lessons }: Props['parts'][number]): string[] => lessons.map(([each]) => each);
  const roles = new Map(parts.flatMap(({ lessons }) => lessons.map(([each, , role]) => [each, role] as const)));
  // A project is counted among the projects of the whole course.
  const isProject = roles.get(id) === 'project';
  const isPrimer = roles.get(id) === 'primer';
  const all = parts.flatMap(idsOf).filter((each) => roles.get(each) === (isProject ? 'project' : 'lesson'));
  const done = runner ? finishedLessons(runner, parts) : new Set<string>();
  const milestone =
    runner &&
    milestoneOf(
      id,
      parts.map((each) => ({ ...each, ids: idsOf(each) })),
      done,
      (each) => roles.get(each)!,
    );
  const title =
    milestone &&
    fill(w.titles[isProject && milestone !== 'steps' ? 'project' : milestone], {
      n: all.indexOf(id) + 1,
      part: part!.title,
    });
  const before = useRef<Milestone>();
  useEffect(() => {
    if (before.current === 'steps' && title) page?.announcer.say(title);
    before.current = milestone;
  }, [page, milestone, title]);
  if (!runner || !part || !milestone) return null;
  if (milestone === 'steps') return <StepsLeft {...{ runner, locale }} />;

  const isLarge = milestone !== 'lesson';
  const finished = milestone === 'course' ? parts.filter(({ optional }) => !optional) : [part];
  const covered = finished.flatMap(idsOf);
  const shown = all.filter((each) => isProject || covered.includes(each));
  const count = { done: shown.filter((each) => done.has(each)).length, all: shown.length, part: part.title };
  const outcomes = isLarge ? finished.flatMap(({ outcome }) => outcome ?? []) : [];
  const invited = challenges
    .filter((each) => (isLarge ? covered.includes(each.after) : each.after === id) && !readResult(resultKey(each.id)))
    .slice(0, mostChallenges);
  const nextProject = isProject && all[all.indexOf(id) + 1];
  const isOnCall = isLarge && hasOnCall;
  const missed = shown
    .slice(0, isLarge || isProject ? 0 : Math.max(0, shown.indexOf(id)))
    .find((each) => !done.has(each));
  return (
    <div class={`${css.finishCard} ${isLarge ? css.large : ''}`}>
      <div class={css.hexagons} aria-hidden="true">
        {isPrimer && <span class={css.done}>0</span>}
        {shown.map((each) => (
          <span key={each} class={done.has(each) ? css.done : undefined}>
            {all.indexOf(each) + 1}
          </span>
        ))}
      </div>
      <h2>{title}</h2>
      <p class="mute">
        {!isPrimer && fill(w.counts[isProject ? 'project' : milestone], count)}{' '}
        {nextProject && <a href={`../${nextProject}/`}>{fill(w.nextProject, { n: all.indexOf(nextProject) + 1 })}</a>}
        {missed && <a href={`../${missed}/`}>{fill(w.missed, { n: all.indexOf(missed) + 1 })}</a>}
      </p>
      {outcomes.length > 0 && <h3>{w.canDo}</h3>}
      {outcomes.length > 0 && (
        <ul>
          {outcomes.map((outcome) => (
            <li key={outcome}>{richText(outcome)}</li>
          ))}
        </ul>
      )}
      {(invited.length > 0 || isOnCall) && (
        <>
          <h3>{w.tryIt}</h3>
          <ul>
            {invited.map((each) => (
              <li key={each.id}>
                {w.challenge} <a href={`../challenges/${each.id}/`}>{each.title}</a>
              </li>
            ))}
            {isOnCall && (
              <li>
                {w.onCall} <a href="../on-call/">{w.incident}</a>
              </li>
            )}
          </ul>
        </>
      )}
    </div>
  );
}

export default island(FinishCard);

/** The page's own lesson is judged by its runner, since the browser may refuse to store progress. */
function finishedLessons({ lesson, progress }: LessonRunner, parts: Props['parts']): Set<string> {
  const isFinished = ([id, revisions]: readonly [string, string, Role]): boolean =>
    id === lesson.id
      ? lesson.steps.every((step) => progress.isSolved(step.id))
      : isDone(storedLesson(id, progressKey(id), revisions));
  return new Set(parts.flatMap(({ lessons }) => lessons.filter(isFinished).map(([id]) => id)));
}

function StepsLeft({ runner, locale }: { runner: LessonRunner; locale: Locale }): JSX.Element {
  const left = runner.lesson.steps.filter(({ id }) => !runner.progress.isSolved(id));
  const go = (event: Event, step: string): void => {
    event.preventDefault();
    goToStep(step);
  };
  return (
    <div class={`${css.finishCard} unfinished`}>
      <h2>{finishWords[locale].titles.steps}</h2>
      <ul>
        {left.map(({ id, title }) => (
          <li key={id}>
            <a href={`#${id}`} onClick={(event) => go(event, id)}>
              {richText(title[locale])}
            </a>
          </li>
        ))}
      </ul>
    </div>
  );
}
