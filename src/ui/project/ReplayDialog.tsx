import { render, type ComponentChildren, type JSX } from 'preact';
import { useEffect, useLayoutEffect, useState } from 'preact/hooks';
import type { DrillRecording } from '../../client/player/drill-recording.ts';
import { Dialog } from '../controls/Dialog.tsx';
import type { LabPage } from '../lab/lab-page.ts';
import type { Locale } from '../words/index.ts';
import { commonWords } from '../words/sections.ts';
import type { ReplayEmulator } from './replay-emulator.ts';
import { ReplayPlayer } from './ReplayPlayer.tsx';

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
  /** A button that comes after the slider. */
  action?: (close: () => void) => ComponentChildren;
}

/** Plays a drill in a dialog, and has it recorded for as long as that is open. */
export function openReplay(props: Props): void {
  // Inside a lesson's text, the diagram would get the styles of prose.
  const container = document.body.appendChild(document.createElement('div'));
  const close = (): void => {
    render(null, container);
    container.remove();
  };
  render(<ReplayDialog {...props} onClose={close} />, container);
}

function ReplayDialog(props: Props & { onClose: () => void }): JSX.Element {
  const { locale, title, recording, emulator, page, about, action, onClose } = props;
  const t = commonWords[locale];
  const [attempt, setAttempt] = useState(0);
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
  const intro = (
    <div class="drill-about">
      {about}
      {recording.hasDiverged.value && <p class="mute">{t.diverged}</p>}
    </div>
  );
  return (
    <Dialog locale={locale} title={title} onClose={onClose}>
      {isPlayable ? (
        <ReplayPlayer {...{ locale, recording, run, emulator, intro }}>{action?.(onClose)}</ReplayPlayer>
      ) : (
        <div class="drill-replay">
          {intro}
          <div class="drill-pending">
            <p role={hasFailed ? 'alert' : 'status'}>{hasFailed ? t.failed : t.loading}</p>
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
