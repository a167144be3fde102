import type { JSX } from 'preact';
import type { LessonDocument, StepDocument } from '../../../lessons/model/document.ts';
import type { Lesson, Step } from '../../../lessons/model/schema.ts';
import { recallWords } from '../../words/sections/recall.ts';
import { StepText, type StepDetails } from '../steps/StepText.tsx';
import { Prose } from './Prose.tsx';
import type { TextScope } from './scope.ts';
import * as css from './lesson-text.module.css';

/** The part of a `LessonDocument` that is drawn beside a lab. A step that it lacks has only its goal. */
export interface ShownDocument extends Pick<LessonDocument, 'introduction' | 'recap'> {
  readonly steps: readonly Omit<StepDocument, 'keywords'>[];
}

interface Props {
  document: ShownDocument;
  scope: TextScope & { readonly lesson: Lesson };
  detailsOf?: (step: Step) => StepDetails;
}

/** The text of a lesson: its introduction, its steps and its recap. */
export function LessonText({ document: { introduction, steps, recap }, scope, detailsOf }: Props): JSX.Element {
  const { lesson, locale, live } = scope;
  const { folder, continues } = lesson.project ?? {};
  return (
    <>
      {(introduction.length > 0 || continues) && (
        <div class={css.introduction} data-title={lesson.title[locale]}>
          <Prose nodes={introduction} scope={scope} />
          {continues && live?.({ name: 'StartingFiles', props: { locale } })}
        </div>
      )}
      {lesson.steps.map((step) => (
        <StepText
          key={step.id}
          text={steps.find(({ id }) => id === step.id)}
          {...{ step, scope }}
          {...detailsOf?.(step)}
        />
      ))}
      {(recap.length > 0 || folder) && (
        <div class={css.recap}>
          <h2>{recallWords[locale].recap}</h2>
          <Prose nodes={recap} scope={scope} />
          {folder && live?.({ name: 'FinishedFiles', props: { locale, folder } })}
        </div>
      )}
    </>
  );
}
