import { useEffect, useState } from 'preact/hooks';
import type { ComponentChildren, JSX } from 'preact';
import { Icon } from '../controls/icons.tsx';
import { useLab } from '../lab/context.tsx';
import { LiveRegion } from '../lab/accessibility/LiveRegion.tsx';
import { VisitorStrip } from '../lab/map/visitors/VisitorStrip.tsx';
import { PhoneInput } from '../lab/terminal/PhoneInput.tsx';
import { LeaveHint, Terminals } from '../lab/terminal/Terminals.tsx';
import { Tip } from '../lab/terminal/notices/Tip.tsx';
import { StepNotice } from '../lesson/steps/StepNotice.tsx';
import type { Locale } from '../words/index.ts';
import { commonWords, embedWords, scormWords } from '../words/sections.ts';
import { EnlargeButton } from './EnlargeButton.tsx';
import { Header } from './Header.tsx';
import { HostCards } from './HostCards.tsx';
import { FileEditor } from './FileEditor.tsx';
import { FramedDiagram } from './FramedDiagram.tsx';
import { openFullSize } from './full-size.ts';
import type { ViewName } from './options.ts';
import { isPackaged } from './packaged.ts';
import { WhySlot } from './why-slot.ts';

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
  locale: Locale;
  title: string;
  view: ViewName;
  /** Whether the text beside the lab is long, and so needs more room than an exercise's. */
  hasLongText: boolean;
  /** Whether there is no task, so that the text is for screen readers only. */
  isFree?: boolean;
  /** A draft has no address, so it can't be opened in a window. */
  isDraft?: boolean;
  /** The exercise as the embedding page contains it. */
  source?: string | undefined;
  timeBar: ComponentChildren;
  /** The text beside the lab. */
  children: ComponentChildren;
}

/** The site's lab in a frame: a text beside the cluster and the terminals, or only one of these. */
export function FrameLayout(props: Props): JSX.Element {
  const { locale, title, view: shown, hasLongText, isFree = false, isDraft = false, source, timeBar, children } = props;
  const t = commonWords[locale];
  const w = embedWords[locale];
  const page = useLab();
  const onFullSize = (event: MouseEvent): void => {
    event.preventDefault();
    void openFullSize(page, source);
  };
  const roomy = useMedia('(min-width: 1000px) and (min-height: 600px)');
  const { view, palette } = page.drawn;
  const now = view && page.asShown(view);
  // A small frame summarizes the cluster in cards, unless its page has asked for a diagram.
  const [isMapOpen, setMapOpen] = useState(page.diagrams.preset !== undefined);
  const cover = page.layout.mapCover.value;
  const hasPins = shown === 'split' && page.why.inquiry.value !== undefined;
  const map = !cover && (shown === 'map' || roomy || isMapOpen || hasPins);
  const classes = [`view-${shown}`, roomy && 'roomy', map && 'with-map', hasLongText && 'with-text', isFree && 'free'];
  return (
    <>
      <Header title={title} w={w} hidesLink={isDraft || isPackaged() || parent === self} onFullSize={onFullSize}>
        {shown === 'split' && !roomy && !cover && (
          <button type="button" class="btn quiet s" aria-pressed={isMapOpen} onClick={() => setMapOpen(!isMapOpen)}>
            <Icon name="map" size={14} />
            {t.map}
          </button>
        )}
        {isPackaged() && <EnlargeButton w={w} />}
      </Header>
      {/* The browser's own menus can still open the frame, or a link within it, in a new tab. */}
      {isPackaged() && parent === self && (
        <p class="notice">
          <mark>{scormWords[locale].unrecorded}</mark>
        </p>
      )}
      <section class={['lab', ...classes].filter(Boolean).join(' ')} aria-label={t.lab}>
        <div class={isFree ? 'vh' : 'side'}>{children}</div>
        {cover ? (
          <div class="summary">{cover}</div>
        ) : map ? (
          <FramedDiagram />
        ) : (
          <div class="summary">
            {now && <VisitorStrip view={now} palette={palette} t={t} />}
            {now && <HostCards view={now} palette={palette} t={t} w={w} live />}
          </div>
        )}
        <Terminals t={t} hasShortcuts={false}>
          <Tip t={t} />
          <StepNotice t={t} />
          <PhoneInput t={t} />
          <p class="leave">
            <LeaveHint t={t} />
            <span class="grow" />
            {/* A package's own page says what is kept. */}
            {!isPackaged() && <span>{w.notKept}</span>}
          </p>
        </Terminals>
        <WhySlot t={t} />
        <FileEditor t={t} />
      </section>
      {timeBar}
      <LiveRegion />
    </>
  );
}
