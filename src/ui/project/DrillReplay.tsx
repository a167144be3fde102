import type { ComponentType, JSX } from 'preact';
import { DrillRecording } from '../../client/player/drill-recording.ts';
import type { DrillReport, ScriptMoment } from '../../lab/index.ts';
import type { Step } from '../../lessons/model/schema.ts';
import type { SharedTest } from '../../sharing/index.ts';
import { LabContext } from '../lab/context.tsx';
import type { LabPage } from '../lab/lab-page.ts';
import { fill } from '../words/index.ts';
import { projectWords } from '../words/sections/project.ts';
import { DrillButton, isTesting } from './DrillButton.tsx';
import { drillScript } from './drill-script.ts';
import { emulatorOf } from './replay-emulator.ts';
import { openReplay } from './ReplayDialog.tsx';
import { asTested, isAwaited, type Requirement } from './requirements.ts';
import { sharedTest } from './shared-test.ts';
import { Verdict } from './Verdict.tsx';
import * as css from './replay.module.css';

export interface ReplayParts {
  /** Without a replay, it shares the results alone. */
  Share?: ComponentType<{ test: SharedTest; replay?: ScriptMoment }>;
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
  /** Whether the learner has yet to hear how it went. */
  isNews: boolean;
}

/** Plays one of the learner's drills, in front of their lab. */
export function showReplay({ own, requirement, step, recordings, isNews, Share }: Props): void {
  const { locale } = own;
  const w = projectWords[locale];
  const { words, state, reason, run } = requirement;
  const { report } = run!;
  const recording =
    recordings.get(report) ??
    new DrillRecording({ script: drillScript(own.lab, run!, step), until: report.playFrom! }, report.end!.at);
  recordings.set(report, recording);
  const verdict = (
    <Verdict {...{ locale, reason }} isMet={state === 'met'}>
      {isNews && <OtherChecks {...{ own, step }} />}
    </Verdict>
  );
  const next = (close: () => void): JSX.Element => (
    <button type="button" class="btn primary" onClick={close}>
      {w.allResults}
    </button>
  );
  openReplay({
    locale,
    recording,
    page: own,
    emulator: emulatorOf(own, isTesting(own.lesson, step.id)),
    title: words.replaceAll('`', ''),
    about: isNews ? <p class={css.untilTold}>{w.replay}</p> : verdict,
    ...(isNews && { outcome: { verdict, next } }),
    stop: (close) =>
      isTesting(own.lesson, step.id) && (
        <LabContext.Provider value={own}>
          <DrillButton step={step.id} onStop={close} />
        </LabContext.Provider>
      ),
    action: () =>
      Share && (
        <LabContext.Provider value={own}>
          <Share replay={recording.start} test={sharedTest(own, step, [requirement])} />
        </LabContext.Provider>
      ),
  });
}

/** How the whole test is going. */
function OtherChecks({ own, step }: Pick<Props, 'own' | 'step'>): JSX.Element {
  const w = projectWords[own.locale];
  const { verdicts = [] } = own.lesson!.resultsOf(step.id) ?? {};
  const n = verdicts.filter((each) => asTested(each).met).length;
  return (
    <span class="mute">{verdicts.some(isAwaited) ? w.stillTesting : fill(w.overall, { n, all: verdicts.length })}</span>
  );
}
