import type { ComponentType } from 'preact';
import { DrillRecording } from '../../client/player/drill-recording.ts';
import type { DrillReport, ScriptMoment } from '../../lab/index.ts';
import type { Step } from '../../lessons/model/schema.ts';
import { richText } from '../controls/RichText.tsx';
import { LabContext } from '../lab/context.tsx';
import type { LabPage } from '../lab/lab-page.ts';
import { tallyOf } from '../lab/map/visitors/DrillStrip.tsx';
import { projectWords } from '../words/sections.ts';
import { drillScript } from './drill-script.ts';
import { emulatorOf } from './replay-emulator.ts';
import { openReplay } from './ReplayDialog.tsx';
import type { Requirement } from './requirements.ts';

export interface ReplayParts {
  Share?: ComponentType<{ replay: ScriptMoment; name: string }>;
}

/** A result keeps its recording for as long as it's around. */
export type Recordings = WeakMap<DrillReport, DrillRecording>;

interface Props extends ReplayParts {
  requirement: Requirement;
  /** Its diagram and focus apply unless the drill has its own. */
  step: Step;
  /** The page of the learner's own lab. */
  own: LabPage;
  recordings: Recordings;
}

/** Plays one of the learner's drills, in front of their lab. */
export function showReplay({ own, requirement, step, recordings, Share }: Props): void {
  const { locale, t } = own;
  const w = projectWords[locale];
  const { words, state, reason, run } = requirement;
  const { report } = run!;
  const recording =
    recordings.get(report) ??
    new DrillRecording({ script: drillScript(own.lab, run!, step), until: report.playFrom! }, report.end!.at);
  recordings.set(report, recording);
  const verdict = { met: w.passed, failed: w.failed, open: '' }[state];
  const tally = tallyOf(report, t).map(({ text }) => text);
  const name = `${own.lesson!.lesson.title[locale]}: ${tally.join(', ')}. ${verdict}`.trim();
  openReplay({
    locale,
    recording,
    page: own,
    emulator: emulatorOf(own),
    title: words.replaceAll('`', ''),
    about: (
      <p class="drill-verdict" data-state={state}>
        <b>{verdict}</b> {richText(reason ?? w.replay)}
      </p>
    ),
    action: () =>
      Share && (
        <LabContext.Provider value={own}>
          <Share replay={recording.start} name={name} />
        </LabContext.Provider>
      ),
  });
}
