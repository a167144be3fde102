import { useEffect, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import type { Locale } from '../words/index.ts';
import type { HostSpec } from '../../lab/index.ts';
import { ShareLab } from '../sharing/ShareLab.tsx';
import { island, LabPlaceholder, useLab } from './context.tsx';
import { isForgetful } from '../storage/safari-storage.ts';
import { StepNotice } from '../lesson/steps/StepNotice.tsx';
import { ControlSwitch } from './ControlSwitch.tsx';
import { LiveRegion } from './accessibility/LiveRegion.tsx';
import { PhoneBar } from './PhoneBar.tsx';
import { lazy } from '../controls/lazy.tsx';
import { Suggestions } from './terminal/Suggestions.tsx';
import { Tip } from './terminal/notices/Tip.tsx';
import { TimeBar } from './time/TimeBar.tsx';
import { LabPanes, TextSplitter } from './LabPanes.tsx';
import { WhySlot } from './why/site-slot.ts';

const SafariNotice = lazy(() => import('../storage/SafariNotice.tsx'));
const StickyStep = lazy(() => import('./StickyStep.tsx'));

/** The lab beside a lesson: the toolbar, its panes, and the terminals below them. */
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
  const notices = (
    <>
      <Tip t={t} />
      {hasWork && forgets && <SafariNotice locale={locale} t={t} />}
      <StepNotice t={t} hasDock />
    </>
  );
  return (
    <>
      <TextSplitter t={t} />
      {layout.phoneView.value !== 'text' && <StickyStep t={t} />}
      <LabPanes t={t} tools={<ControlSwitch t={t} />} notices={notices} suggestions={<Suggestions t={t} />}>
        <TimeBar t={t} onReset={() => runner?.restartLesson()}>
          <ShareLab t={t} />
        </TimeBar>
      </LabPanes>
      <PhoneBar t={t} />
      <WhySlot t={t} />
      <LiveRegion />
    </>
  );
}
