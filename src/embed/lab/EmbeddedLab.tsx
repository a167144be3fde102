import { useEffect, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { commonWords, embedWords } from '../../site/words/sections.ts';
import type { Exercise } from '../../lessons/exercise/index.ts';
import { Icon } from '../../site/components/icons.tsx';
import { LiveRegion } from '../../site/components/lab/LiveRegion.tsx';
import { MapView } from '../../site/components/lab/map/MapView.tsx';
import { PhoneInput } from '../../site/components/lab/terminal/PhoneInput.tsx';
import { Terminals } from '../../site/components/lab/terminal/Terminals.tsx';
import { Tip } from '../../site/components/lab/terminal/Tip.tsx';
import { TimeBar } from '../../site/components/lab/TimeBar.tsx';
import { StepNotice } from '../../site/components/lesson/StepNotice.tsx';
import { Header } from '../Header.tsx';
import { HostCards } from '../HostCards.tsx';
import { FileEditor } from './FileEditor.tsx';
import { openFullSize, shareLab } from './full-size.ts';
import type { ViewName } from './options.ts';
import { Steps } from './Steps.tsx';
import type { TextScope } from './TextNodes.tsx';
import { useLab } from '../../site/components/lab/context.tsx';
import { ShareButton } from '../../site/components/sharing/ShareButton.tsx';

/** Whether a media query matches. It is updated when the frame's size changes. */
function useMedia(query: string): boolean {
  const [holds, setHolds] = useState(() => matchMedia(query).matches);
  useEffect(() => {
    const media = matchMedia(query);
    const update = (): void => setHolds(media.matches);
    media.addEventListener('change', update);
    return () => media.removeEventListener('change', update);
  }, [query]);
  return holds;
}

interface Props {
  exercise: Exercise;
  scope: TextScope;
  /** Whether the whole text of a lesson is shown, which needs more room than an exercise's. */
  hasLessonText: boolean;
  /** A draft has no address, so it can't be shared or opened in a window. */
  isDraft: boolean;
  view: ViewName;
  controls: boolean;
  /** The step at which the lab starts, also after a reset. */
  first: string;
  /** The exercise as the embedding page contains it; undefined for a lesson. */
  source: string | undefined;
}

/** The site's lab in a frame: the step beside the cluster and the terminals, or only one of these. */
export function EmbeddedLab(props: Props): JSX.Element {
  const { exercise, scope, hasLessonText, isDraft, view: shown, controls, first, source } = props;
  const { locale } = scope;
  const t = commonWords[locale];
  const w = embedWords[locale];
  const page = useLab();
  const { hosts, lesson } = page;
  const onFullSize = (event: MouseEvent): void => {
    event.preventDefault();
    void openFullSize(page, source);
  };
  const roomy = useMedia('(min-width: 1000px) and (min-height: 600px)');
  const { view: now, palette } = page.drawn;
  if (now) palette.learn(now);
  // A small frame summarizes the cluster in cards. The reader opens the map for its details and faults.
  const [isMapOpen, setMapOpen] = useState(false);
  const map = shown === 'map' || roomy || isMapOpen;
  const { steps } = exercise.lesson;
  // A lab without a task has a single step, whose title is already in the header.
  const isFree = steps.length === 1 && steps[0]!.checks.length === 0 && exercise.texts.size === 0 && !hasLessonText;
  const classes = [
    `view-${shown}`,
    roomy && 'roomy',
    map && 'with-map',
    hasLessonText && 'with-text',
    isFree && 'free',
  ];
  return (
    <>
      <Header
        title={exercise.lesson.title[locale]}
        w={w}
        isFullSize={isDraft || parent === self}
        onFullSize={onFullSize}
      >
        {shown === 'split' && !roomy && (
          <button type="button" class="btn quiet s" aria-pressed={isMapOpen} onClick={() => setMapOpen(!isMapOpen)}>
            <Icon name="map" size={14} />
            {t.map}
          </button>
        )}
      </Header>
      <section class={['lab', ...classes].filter(Boolean).join(' ')} aria-label={t.lab}>
        <div class={isFree ? 'vh' : 'side'}>
          <Steps exercise={exercise} scope={scope} />
        </div>
        {map ? (
          <MapView hosts={hosts} view={now} palette={palette} t={t} />
        ) : (
          <div class="summary">{now && <HostCards view={now} palette={palette} t={t} w={w} live />}</div>
        )}
        <Terminals t={t}>
          <Tip t={t} />
          <StepNotice t={t} />
          <PhoneInput t={t} />
          <p class="leave">
            <span>
              <kbd>Esc</kbd> {t.leave.then} <kbd>Tab</kbd> {t.leave.does}
            </span>
            <span class="grow" />
            <span>{w.notKept}</span>
          </p>
        </Terminals>
        <FileEditor t={t} />
      </section>
      {controls && (
        <TimeBar t={t} onReset={() => lesson?.restartStep(first)}>
          {!isDraft && <ShareButton t={t} onClick={() => void shareLab(page, source)} />}
        </TimeBar>
      )}
      <LiveRegion />
    </>
  );
}
