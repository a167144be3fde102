import type { JSX } from 'preact';
import type { Exercise } from '../../lessons/formats/exercise/index.ts';
import { useLab } from '../../ui/lab/context.tsx';
import { TimeBar } from '../../ui/lab/time/TimeBar.tsx';
import { ShareButton } from '../../ui/sharing/ShareButton.tsx';
import { commonWords } from '../../ui/words/sections.ts';
import { FrameLayout } from '../../ui/embedded/FrameLayout.tsx';
import { shareLab } from '../../ui/embedded/full-size.ts';
import type { EmbeddedChallenge, ViewName } from '../../ui/embedded/options.ts';
import { isPackaged } from '../../ui/embedded/packaged.ts';
import { Steps } from './Steps.tsx';
import type { TextScope } from './TextNodes.tsx';

interface Props {
  exercise: Exercise;
  scope: TextScope;
  /** Whether the whole text of a lesson is shown, which needs more room than an exercise's. */
  hasLessonText: boolean;
  challenge: EmbeddedChallenge | undefined;
  /** A draft has no address, so it can't be shared or opened in a window. */
  isDraft: boolean;
  view: ViewName;
  controls: boolean;
  /** The step at which the lab starts, also after a reset. */
  first: string;
  /** The exercise as the embedding page contains it; undefined for a lesson. */
  source: string | undefined;
}

/** A lesson, a challenge or an exercise in a frame. */
export function EmbeddedLab(props: Props): JSX.Element {
  const { exercise, scope, hasLessonText, challenge, isDraft, view, controls, first, source } = props;
  const { locale } = scope;
  const t = commonWords[locale];
  const page = useLab();
  const { steps, title } = exercise.lesson;
  // A lab without a task has a single step, whose title is already in the header.
  const isFree = steps.length === 1 && steps[0]!.checks.length === 0 && exercise.texts.size === 0 && !hasLessonText;
  const timeBar = controls && (
    <TimeBar t={t} onReset={() => page.lesson?.restartStep(first)}>
      {!isDraft && !isPackaged() && <ShareButton t={t} onClick={() => void shareLab(page, source)} />}
    </TimeBar>
  );
  return (
    <FrameLayout
      {...{ locale, view, isFree, isDraft, source, timeBar }}
      title={title[locale]}
      hasLongText={challenge?.hasLongText ?? hasLessonText}
    >
      <Steps {...{ exercise, scope, challenge }} />
    </FrameLayout>
  );
}
