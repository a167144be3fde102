import type { ComponentChildren, JSX } from 'preact';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { DrillRecording } from '../../client/player/drill-recording.ts';
import { Dialog } from '../controls/Dialog.tsx';
import { Progress } from '../controls/Progress.tsx';
import type { LabPage } from '../lab/lab-page.ts';
import type { Locale } from '../words/index.ts';
import { commonWords } from '../words/sections/common.ts';
import { projectWords } from '../words/sections/project.ts';
import { openInBody } from '../controls/open-in-body.ts';
import type { ReplayEmulator } from './replay-emulator.ts';
import { ReplayPlayer } from './ReplayPlayer.tsx';
import * as css from './replay.module.css';

interface Props {
  locale: Locale;
  title: string;
  recording: DrillRecording;
  /** It's closed with the dialog. */
  emulator: ReplayEmulator;
  /** The lab behind the dialog, if there is one. */
  page?: LabPage | undefined;
  /** What stands above the picture. */
  about: ComponentChildren;
  /** It comes after `about`, but only at the end or when the viewer skips to it. */
  outcome?: { readonly verdict: ComponentChildren; readonly next?: (close: () => void) => ComponentChildren };
  /** The button that stops a test which is still running behind the dialog. */
  stop?: (close: () => void) => ComponentChildren;
  /** A button that comes after the slider. */
  action?: (close: () => void) => ComponentChildren;
}

/** Plays a drill in a dialog, and has it recorded for as long as that is open. */
export function openReplay(props: Props): void {
  openInBody((close) => <ReplayDialog {...props} onClose={close} />);
}

function ReplayDialog(props: Props & { onClose: () => void }): JSX.Element {
  const { locale, title, recording, emulator, page, about, outcome, stop, action, onClose } = props;
  const t = commonWords[locale];
  const { preparingReplay } = projectWords[locale];
  const [attempt, setAttempt] = useState(0);
  const [[isSkipped, setSkipped], [hasEnded, setEnded]] = [useState(false), useState(false)];
  const top = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    if (isSkipped) top.current!.querySelector<HTMLElement>('.btn.primary')?.focus();
  }, [isSkipped]);
  useLayoutEffect(() => {
    let isOpen = true;
    if (!recording.run.peek()?.isComplete) void recording.record(emulator.run(), () => isOpen);
    return () => void (isOpen = false);
  }, [recording, emulator, attempt]);
  useEffect(() => {
    // Two diagrams, or two answers, would share their IDs.
    if (page) page.layout.mapCover.value = <div />;
    page?.why.close();
    return () => {
      emulator.close();
      if (page) page.layout.mapCover.value = undefined;
    };
  }, [page, emulator]);
  const [run, hasFailed] = [recording.run.value, recording.hasFailed.value];
  const isPlayable = run !== undefined && !hasFailed;
  const isTold = isSkipped || hasEnded || hasFailed;
  const intro = (
    <div class={css.drillAbout} ref={top}>
      <div>
        {about}
        <div role="status">{isTold && outcome?.verdict}</div>
        {recording.hasDiverged.value && <p class="mute">{t.diverged}</p>}
      </div>
      {stop?.(onClose)}
      {outcome && !isTold && (
        <button type="button" class="btn" onClick={() => setSkipped(true)}>
          {projectWords[locale].skip}
        </button>
      )}
      {isTold && outcome?.next?.(onClose)}
    </div>
  );
  return (
    <Dialog locale={locale} title={title} onClose={onClose}>
      {isPlayable ? (
        <ReplayPlayer {...{ locale, recording, run, emulator, intro, isSkipped }} onEnd={() => setEnded(true)}>
          {action?.(onClose)}
        </ReplayPlayer>
      ) : (
        <div class={css.drillReplay}>
          {intro}
          <div class={css.drillPending}>
            <p role={hasFailed ? 'alert' : 'status'}>{hasFailed ? t.failed : preparingReplay}</p>
            {!hasFailed && <Progress locale={locale} label={preparingReplay} share={recording.approach.value} />}
            {hasFailed && (
              <div class="row">
                <button type="button" class="btn" onClick={() => setAttempt(attempt + 1)}>
                  {t.retry}
                </button>
                {action?.(onClose)}
              </div>
            )}
          </div>
        </div>
      )}
    </Dialog>
  );
}
