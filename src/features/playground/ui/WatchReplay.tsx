import type { JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { DrillRecording } from '../../../client/player/drill-recording.ts';
import type { ScriptMoment } from '../../../lab/index.ts';
import type { LabPage } from '../../../ui/lab/lab-page.ts';
import { connectWorker } from '../../../ui/lab/start/site-page.ts';
import { emulatorOf, ownEmulator } from '../../../ui/project/replay-emulator.ts';
import { openReplay } from '../../../ui/project/ReplayDialog.tsx';
import { Verdict } from '../../../ui/project/Verdict.tsx';
import type { Locale } from '../../../ui/words/index.ts';
import { projectWords } from '../../../ui/words/sections/project.ts';
import { sharingWords } from '../../../ui/words/sections/sharing.ts';
import type { PlaygroundLab } from '../model/playground-address.ts';
import { playgroundWords } from '../words/index.ts';
import { labTitle } from './lab-title.ts';
import { TryProject } from './TryProject.tsx';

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

/** A button that plays a shared replay. If its lab isn't open, the replay begins by itself. */
export function WatchReplay({ class: classes, locale, lab, replay, page, onOpen }: Props): JSX.Element {
  const w = playgroundWords[locale];
  const [recording] = useState(() => new DrillRecording(replay));
  const { test } = lab;
  const [check] = test?.checks ?? [];
  const watch = (): void =>
    openReplay({
      ...{ locale, recording, page },
      emulator: page ? emulatorOf(page) : ownEmulator(lab.header, connectWorker),
      title: check ? `${test!.title}: ${check.words.replaceAll('`', '')}` : labTitle(lab, locale)!,
      about: test?.request ? (
        <p>
          <span class="mute">{projectWords[locale].request}</span> <q>{test.request}</q>
        </p>
      ) : (
        <p>{w.aboutReplay}</p>
      ),
      ...(check && { outcome: { verdict: <Verdict locale={locale} isMet={check.isMet} reason={check.reason} /> } }),
      action: (close) => (
        <>
          {onOpen && (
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
          )}
          {test && <TryProject {...{ test, locale }} />}
        </>
      ),
    });
  const atOnce = useRef(page ? undefined : watch);
  useEffect(() => atOnce.current?.(), []);
  return (
    <button type="button" class={classes} onClick={watch}>
      {w.watchReplay}
    </button>
  );
}
