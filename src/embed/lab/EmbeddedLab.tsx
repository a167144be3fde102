import { useEffect, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { messages, type Locale } from '../../site/words/index.ts';
import type { Exercise } from '../../lessons/exercise/index.ts';
import { LiveRegion } from '../../site/components/lab/LiveRegion.tsx';
import { MapView } from '../../site/components/lab/map/MapView.tsx';
import { PhoneInput } from '../../site/components/lab/terminal/PhoneInput.tsx';
import { Terminals } from '../../site/components/lab/terminal/Terminals.tsx';
import { Tip } from '../../site/components/lab/terminal/Tip.tsx';
import { TimeBar } from '../../site/components/lab/TimeBar.tsx';
import { StepNotice } from '../../site/components/lesson/StepNotice.tsx';
import { Header } from '../Header.tsx';
import { HostCards } from '../HostCards.tsx';
import { words } from '../words.ts';
import { FileEditor } from './FileEditor.tsx';
import { openFullSize, shareLab } from './full-size.ts';
import type { ViewName } from './options.ts';
import { Steps } from './Steps.tsx';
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
  locale: Locale;
  view: ViewName;
  controls: boolean;
  /** The step at which the lab starts, also after a reset. */
  first: string;
  /** The exercise as the embedding page contains it; undefined for a lesson. */
  source: string | undefined;
}

/** The site's lab in a frame: the cluster and the step beside the terminals, or only one of these. */
export function EmbeddedLab({ exercise, locale, view: shown, controls, first, source }: Props): JSX.Element {
  const t = messages(locale);
  const w = words[locale];
  const page = useLab();
  const { hosts, lesson } = page;
  const onFullSize = (event: MouseEvent): void => {
    event.preventDefault();
    void openFullSize(page, source);
  };
  const roomy = useMedia('(min-width: 1000px) and (min-height: 600px)');
  const { view: now, palette } = page.drawn;
  if (now) palette.learn(now);
  const map = shown === 'map' || roomy;
  const [esc, then, tab, leave] = t.leave;
  return (
    <>
      <Header title={exercise.lesson.title[locale]} w={w} onFullSize={onFullSize} />
      <section class={`lab view-${shown} ${roomy ? 'roomy' : ''}`} aria-label={t.lab}>
        <div class="side">
          <Steps exercise={exercise} locale={locale} w={w} />
          {!map && now && <HostCards view={now} palette={palette} t={t} w={w} live />}
        </div>
        {map && <MapView hosts={hosts} view={now} palette={palette} t={t} />}
        <Terminals t={t}>
          <Tip t={t} />
          <StepNotice t={t} />
          <PhoneInput t={t} />
          <p class="leave">
            <span>
              <kbd>{esc}</kbd> {then} <kbd>{tab}</kbd> {leave}
            </span>
            <span class="grow" />
            <span>{w.notKept}</span>
          </p>
        </Terminals>
        <FileEditor t={t} />
      </section>
      {controls && (
        <TimeBar t={t} onReset={() => lesson?.restartStep(first)}>
          <ShareButton t={t} onClick={() => void shareLab(page, source)} />
        </TimeBar>
      )}
      <LiveRegion />
    </>
  );
}
