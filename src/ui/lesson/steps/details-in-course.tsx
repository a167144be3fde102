import type { JSX } from 'preact';
import { formerIds } from '../../../lessons/model/revisions.ts';
import type { Lesson, Step } from '../../../lessons/model/schema.ts';
import type { Edition } from '../../render/edition.ts';
import { fill } from '../../words/index.ts';
import { commonWords } from '../../words/sections/common.ts';
import { movedSteps } from './moved-steps.ts';
import type { StepDetails } from './StepText.tsx';
import * as proseCss from '../text/prose.module.css';
import * as css from './step-bars.module.css';

/** What a lesson's own page adds to a step. */
export const detailsInCourse = (course: Edition, lesson: Lesson, step: Step): StepDetails => ({
  anchor: step.id,
  hides: course.hiddenControls(lesson, step.id),
  titles: taughtTitles(course, step),
  aboveTitle: <Place {...{ course, lesson, step }} />,
});

/** The titles of the lessons that teach what a step checks, by their IDs. */
export function taughtTitles(course: Edition, { checks }: Step): Record<string, string> {
  const taught = checks.flatMap(({ taughtIn = [], promisedIn = [] }) => taughtIn.concat(promisedIn));
  const lessons = course.lessons.filter(({ id }) => taught.includes(id));
  return Object.fromEntries(lessons.map((lesson) => [lesson.id, course.titleOf(lesson)]));
}

function Place({ course, lesson, step }: { course: Edition; lesson: Lesson; step: Step }): JSX.Element {
  const t = commonWords[course.locale];
  const [n, all] = [lesson.steps.indexOf(step) + 1, lesson.steps.length];
  const moved = movedSteps(course, lesson);
  return (
    <>
      {formerIds(lesson, step).map((id) => (
        <span key={id} class="former-step" id={id} data-moved-to={moved.find((each) => each.id === id)?.href} hidden />
      ))}
      <p class={proseCss.eyebrow}>
        {/* A guide's sections are read in any order, or have numbers of their own. */}
        {lesson.kind === 'guide' ? (
          lesson.title[course.locale]
        ) : all === 1 ? (
          course.labelOf(lesson)
        ) : (
          <span class="num" data-step-number>
            {fill(t.stepNo, { n, all })}
          </span>
        )}
      </p>
      <div class={css.steps} role="img" aria-label={fill(t.stepsDone, { now: n, all, done: 0 })} data-steps="">
        {lesson.steps.map((each) => (
          <i key={each.id} class={each === step ? css.now : undefined} />
        ))}
      </div>
    </>
  );
}
