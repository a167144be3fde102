import type { JSX } from 'preact';
import { firstHost } from '../../lessons/model/actions.ts';
import type { Exercise } from '../../lessons/formats/exercise/index.ts';
import { Report } from '../../ui/challenge/Report.tsx';
import { Symptom } from '../../ui/challenge/Symptom.tsx';
import type { LessonText as Text } from '../../ui/embedded/lesson-text.ts';
import type { LabOptions } from '../../ui/embedded/options.ts';
import { GoalDock } from '../../ui/lesson/goal/GoalDock.tsx';
import { LessonText } from '../../ui/lesson/text/LessonText.tsx';
import { drawLivePart } from '../../ui/lesson/text/live-parts.ts';
import { conditions } from '../../ui/words/conditions.ts';
import { challengeWords } from '../../ui/words/sections/challenge.ts';
import { linkInFrame } from '../frame/text-links.ts';
import { ChallengeRules } from './ChallengeRules.tsx';
import * as dockCss from '../../ui/lesson/goal/dock.module.css';
import * as lessonTextCss from '../../ui/lesson/text/lesson-text.module.css';
import * as workCss from '../../ui/lab/work.module.css';

export interface TextProps extends Pick<LabOptions, 'locale' | 'lessonPage' | 'challenge'> {
  exercise: Exercise;
  text: Text;
}

/** The text above its pinned goal, as on a lesson's page. */
export function EmbeddedText({
  exercise: { lesson, lang },
  text,
  challenge,
  lessonPage,
  locale,
}: TextProps): JSX.Element {
  const link = (href: string) => linkInFrame(href, lessonPage);
  const scope = { lesson, locale, link, references: text, host: firstHost(lesson), live: drawLivePart };
  const shown = text.documents[locale];
  const checks = Object.fromEntries(lesson.steps.map((step) => [step.id, conditions(step.checks, locale)]));
  const belowTitle = challenge && (
    <>
      <Symptom by={challengeWords[locale].colleague} text={challenge.content.symptom[locale]} />
      <ChallengeRules guidePage={challenge.guidePage} locale={locale} />
    </>
  );
  return (
    <article>
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- It scrolls, so the keyboard must reach it. */}
      <div class={`${workCss.body} prose`} id="text" lang={lang} tabIndex={0}>
        <LessonText document={shown} scope={scope} detailsOf={() => ({ belowTitle })} />
        <div
          class={shown.recap.length > 0 ? `${lessonTextCss.ending} ${lessonTextCss.ofLesson}` : lessonTextCss.ending}
        >
          <div class={challenge && 'challenge-report'}>
            <Report locale={locale} />
          </div>
        </div>
      </div>
      <div class={`${workCss.foot} ${dockCss.docked}`}>
        <GoalDock {...{ locale, checks }} language={lang ?? document.documentElement.lang} firstGoal="" />
      </div>
    </article>
  );
}
