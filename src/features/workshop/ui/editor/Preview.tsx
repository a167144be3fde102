import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import type { Locale } from '../../../../ui/words/index.ts';
import type { LessonEditorWords } from '../../words/index.ts';
import { PreviewFrames } from './preview-frames.ts';
import type { FromPreview } from './protocol.ts';
import type { Session } from './session.ts';
import * as css from '../workshop.module.css';

/** Milliseconds after which a frame that hasn't been drawn counts as failed. A page that never loads can't say so. */
const patience = 30_000;

const currentTheme = () => (document.documentElement.dataset['theme'] === 'dark' ? 'dark' : 'light');

function useTheme(): 'light' | 'dark' {
  const [theme, setTheme] = useState<'light' | 'dark'>(currentTheme);
  useEffect(() => {
    const observer = new MutationObserver(() => setTheme(currentTheme()));
    observer.observe(document.documentElement, { attributeFilter: ['data-theme'] });
    return () => observer.disconnect();
  }, []);
  return theme;
}

interface Props {
  readonly session: Session;
  /** The address of the frame's page. */
  readonly address: string;
  /** The language in which the lesson is shown. */
  readonly locale: Locale;
  readonly w: LessonEditorWords;
}

/** The draft as learners get it, in a running lab. */
export function Preview({ session, address, locale, w }: Props): JSX.Element {
  const [frames] = useState(() => new PreviewFrames());
  const stage = useRef<HTMLDivElement>(null);
  const theme = useTheme();
  const [lesson, outputs] = [session.lesson.value, session.outputs.value];
  const [shown, latest, hasFailed] = [frames.shown.value, frames.latest.value, frames.hasFailed.value];

  useLayoutEffect(() => {
    const receive = ({ source, origin, data }: MessageEvent<Partial<FromPreview> | null>): void => {
      const frame = [...stage.current!.querySelectorAll('iframe')].find((each) => each.contentWindow === source);
      if (frame && origin === location.origin && data?.preview)
        frames.receive(Number(frame.dataset['frame']), data as FromPreview, (message) =>
          frame.contentWindow?.postMessage(message, location.origin),
        );
    };
    addEventListener('message', receive);
    return () => removeEventListener('message', receive);
  }, [frames]);
  useEffect(
    () => lesson && frames.show({ ...lesson, outputs, locale, theme }),
    [frames, lesson, outputs, locale, theme],
  );
  useEffect(() => {
    if (latest === undefined || latest === shown) return undefined;
    const timer = setTimeout(() => frames.giveUp(), patience);
    return () => clearTimeout(timer);
  }, [frames, latest, shown]);

  const status = (): string => {
    if (hasFailed) return w.noPreview;
    if (session.reading.value && !session.reading.value.lesson) return lesson ? w.previewIsOld : w.previewWaits;
    if (shown === undefined) return w.previewLoads;
    return session.recording.value === 'failed' ? w.notRecorded : '';
  };
  return (
    <section class={css.preview} aria-labelledby="lesson-preview">
      <div class="row">
        <h2 id="lesson-preview">{w.preview}</h2>
        <p role="status" class="mute">
          {status()}
        </p>
        {/* This changes too often to be announced. */}
        {status() === '' && session.recording.value === 'running' && <p class="mute">{w.recording}</p>}
        {hasFailed && (
          <button type="button" class="btn s" onClick={() => frames.reload()}>
            {w.retry}
          </button>
        )}
      </div>
      <div class={css.stage} ref={stage}>
        {[...new Set([shown, latest])].map(
          (frame) =>
            frame !== undefined && (
              <iframe
                key={frame}
                data-frame={frame}
                class={frame === shown ? undefined : css.loading}
                title={w.previewTitle}
                src={address}
                allow="clipboard-write"
              />
            ),
        )}
      </div>
    </section>
  );
}
