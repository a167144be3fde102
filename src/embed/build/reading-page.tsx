import { render } from 'preact-render-to-string';
import { firstHost } from '../../lessons/model/actions.ts';
import type { Lesson } from '../../lessons/model/schema.ts';
import { ExpandButton, StepChoice } from '../../ui/embedded/header-controls.tsx';
import type { LessonText as Text } from '../../ui/embedded/lesson-text.ts';
import { LessonText } from '../../ui/lesson/text/LessonText.tsx';
import { drawLivePart } from '../../ui/lesson/text/live-parts.ts';
import type { Locale } from '../../ui/words/index.ts';
import { embedWords } from '../../ui/words/sections/embed.ts';
import type { ReadingPage } from '../frame/reader.ts';
import * as workCss from '../../ui/lab/work.module.css';

export function readingPage(lesson: Lesson, text: Text, locale: Locale): ReadingPage {
  const w = embedWords[locale];
  const scope = { lesson, locale, references: text, host: firstHost(lesson), live: drawLivePart };
  return {
    words: { stepOf: w.stepOf, readingCost: w.readingCost, kept: w.kept, notKept: w.notKept },
    controls: render(
      <>
        <StepChoice at={0} all={lesson.steps.length} w={w} />
        <ExpandButton w={w} />
      </>,
    ),
    text: render(
      <article>
        {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- It scrolls, so the keyboard must reach it. */}
        <div class={`${workCss.body} prose`} id="text" tabIndex={0}>
          <LessonText document={text.documents[locale]} scope={scope} />
        </div>
      </article>,
    ),
  };
}
