import type { JSX } from 'preact';
import { FrameLayout } from '../../ui/embedded/FrameLayout.tsx';
import { shareLab } from '../../ui/embedded/full-size.ts';
import { StepChoice } from '../../ui/embedded/header-controls.tsx';
import { isPackaged } from '../../ui/embedded/packaged.ts';
import { useLab } from '../../ui/lab/context.tsx';
import { MenuBar } from '../../ui/lab/LabMenu.tsx';
import { LessonPanes } from '../../ui/lab/LessonPanes.tsx';
import { TimeBar } from '../../ui/lab/time/TimeBar.tsx';
import { EarlierLabsSlot } from '../../ui/lab/time/TimeMenu.tsx';
import { ShareButton } from '../../ui/sharing/ShareButton.tsx';
import { embedWords, type EmbedWords } from '../../ui/words/sections/embed.ts';
import { EmbeddedText, type TextProps } from './EmbeddedText.tsx';
import { GoalStatus } from './GoalStatus.tsx';
import * as frameLayoutCss from '../styles/frame-layout.module.css';
import * as workCss from '../../ui/lab/work.module.css';

interface Props extends TextProps {
  /** A draft has no address, so it can't be shared or opened in a window. */
  isDraft: boolean;
  controls: boolean;
  /** The step at which the lab starts, also after a reset. */
  first: string;
  /** The exercise as the embedding page contains it; undefined for a lesson. */
  source: string | undefined;
  keeping: Keeping;
}

/** Whether the embedding page stores the lab. */
export type Keeping = 'kept' | 'not kept' | 'failed';

/** A lesson, a challenge or an exercise in a frame. */
export function EmbeddedLab({ isDraft, controls, first, source, keeping, ...text }: Props): JSX.Element {
  const page = useLab();
  const { t, locale } = page;
  const w = embedWords[locale];
  return (
    <FrameLayout {...{ isDraft, source }} title={text.exercise.lesson.title[locale]} steps={<Steps w={w} />}>
      {keeping === 'failed' && (
        <p class={frameLayoutCss.unsaved} role="alert">
          {w.unsaved}
        </p>
      )}
      <div class={workCss.work}>
        <EmbeddedText {...text} />
        <section class={workCss.lab} aria-label={t.lab}>
          {/* A package's own page says what is kept. */}
          <LessonPanes
            tools={!isPackaged() && <p>{keeping === 'kept' ? w.kept : w.notKept}</p>}
            notice={<GoalStatus />}
          >
            {controls ? (
              <TimeBar t={t} onReset={() => page.lesson!.restartStep(first)}>
                {!isDraft && !isPackaged() && <ShareButton t={t} onClick={() => shareLab(page, source)} />}
              </TimeBar>
            ) : (
              <MenuBar t={t}>
                {keeping !== 'not kept' && page.timeline.earlierLabs.length > 0 && <EarlierLabsSlot t={t} />}
              </MenuBar>
            )}
          </LessonPanes>
        </section>
      </div>
    </FrameLayout>
  );
}

function Steps({ w }: { w: EmbedWords }): JSX.Element {
  const runner = useLab().lesson!;
  const move = (by: number): void => (by < 0 ? runner.previous() : runner.next());
  return <StepChoice at={runner.indexOf(runner.shownStep)} all={runner.lesson.steps.length} w={w} onMove={move} />;
}
