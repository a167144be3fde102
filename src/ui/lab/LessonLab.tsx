import { useEffect, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import type { Locale } from '../words/index.ts';
import type { HostSpec } from '../../lab/index.ts';
import { ShareLab } from '../sharing/ShareLab.tsx';
import { island, LabPlaceholder, useLab } from './context.tsx';
import { isForgetful } from '../storage/safari-storage.ts';
import { StepNotice } from '../lesson/StepNotice.tsx';
import { ControlSwitch } from './ControlSwitch.tsx';
import { LiveRegion } from './LiveRegion.tsx';
import { PhoneBar } from './PhoneBar.tsx';
import { PhoneInput } from './terminal/PhoneInput.tsx';
import { Shortcuts } from './Shortcuts.tsx';
import { Splitter } from '../controls/Splitter.tsx';
import { lazy } from '../controls/lazy.tsx';
import { Suggestions } from './terminal/Suggestions.tsx';
import { TerminalFoot, Terminals } from './terminal/Terminals.tsx';
import { Tip } from './terminal/Tip.tsx';
import { TimeBar } from './time/TimeBar.tsx';
import { UpperPanes } from './UpperPanes.tsx';

const SafariNotice = lazy(() => import('../storage/SafariNotice.tsx'));
const StickyStep = lazy(() => import('./StickyStep.tsx'));

/** The lab beside a lesson: the panes, the terminals below them, and the time bar. */
function LessonLab(props: { locale: Locale; hosts: readonly HostSpec[] }): JSX.Element {
  return (
    <LabPlaceholder {...props}>
      <Parts />
    </LabPlaceholder>
  );
}

export default island(LessonLab);

function Parts(): JSX.Element {
  const { lesson: runner, layout, locale, t } = useLab();
  const [forgets, setForgets] = useState(false);
  useEffect(() => setForgets(isForgetful()), []);
  const hasWork = runner?.lesson.steps.some(({ id }) => runner.progress.isSolved(id)) === true;
  return (
    <>
      <Splitter label={t.textAndLab} property="--text-w" orientation="vertical" min={360} max={640} initial={448} />
      {layout.phoneView.value !== 'text' && <StickyStep t={t} />}
      <UpperPanes t={t}>
        <ControlSwitch t={t} />
      </UpperPanes>
      <Splitter
        label={t.mapAndTerminal}
        property="--term-h"
        orientation="horizontal"
        min={180}
        max={720}
        initial={352}
      />
      <Terminals t={t}>
        <Tip t={t} />
        {hasWork && forgets && <SafariNotice locale={locale} t={t} />}
        <StepNotice t={t} />
        <TerminalFoot t={t} />
        <Suggestions t={t} />
        <PhoneInput t={t} />
      </Terminals>
      <TimeBar t={t} onReset={() => runner?.restartLesson()}>
        <ShareLab t={t} />
      </TimeBar>
      <PhoneBar t={t} />
      <Shortcuts t={t} />
      <LiveRegion />
    </>
  );
}
