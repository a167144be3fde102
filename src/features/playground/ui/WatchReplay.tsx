import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { DrillRecording } from '../../../client/player/drill-recording.ts';
import type { ScriptMoment } from '../../../lab/index.ts';
import type { LabPage } from '../../../ui/lab/lab-page.ts';
import { connectWorker } from '../../../ui/lab/start/site-page.ts';
import { emulatorOf, ownEmulator } from '../../../ui/project/replay-emulator.ts';
import { openReplay } from '../../../ui/project/ReplayDialog.tsx';
import type { Locale } from '../../../ui/words/index.ts';
import { sharingWords } from '../../../ui/words/sections.ts';
import type { PlaygroundLab } from '../model/playground-address.ts';
import { playgroundWords } from '../words/index.ts';
import { labTitle } from './lab-title.ts';

/** A lab whose script ends with a drill is a shared replay. */
export function replayIn({ start }: PlaygroundLab): ScriptMoment | undefined {
  if (start?.lines.at(-1)?.input.type !== 'drill') return undefined;
  return { script: { header: start.header, lines: start.lines }, until: start.now };
}

interface Props {
  class: string;
  locale: Locale;
  lab: PlaygroundLab;
  replay: ScriptMoment;
  /** The lab's page, once it's open. */
  page?: LabPage;
  /** Opens the lab, if it isn't open yet. */
  onOpen?: () => void;
}

/** A button that plays a shared replay. */
export function WatchReplay({ class: classes, locale, lab, replay, page, onOpen }: Props): JSX.Element {
  const w = playgroundWords[locale];
  const [recording] = useState(() => new DrillRecording(replay));
  const watch = (): void =>
    openReplay({
      ...{ locale, recording, page },
      emulator: page ? emulatorOf(page) : ownEmulator(lab.header, connectWorker),
      title: labTitle(lab, locale)!,
      about: <p>{w.aboutReplay}</p>,
      action: (close) =>
        onOpen && (
          <button
            type="button"
            class="btn"
            onClick={() => {
              close();
              onOpen();
            }}
          >
            {sharingWords[locale].open}
          </button>
        ),
    });
  return (
    <button type="button" class={classes} onClick={watch}>
      {w.watchReplay}
    </button>
  );
}
