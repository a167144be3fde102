import type { ComponentChildren, JSX } from 'preact';
import { lazy } from '../controls/lazy.tsx';
import { StepNotice } from '../lesson/steps/StepNotice.tsx';
import { LiveRegion } from './accessibility/LiveRegion.tsx';
import { useLab } from './context.tsx';
import { LabPanes, TextSplitter } from './LabPanes.tsx';
import { PhoneBar } from './PhoneBar.tsx';
import { Tip } from './terminal/notices/Tip.tsx';
import { Suggestions } from './terminal/Suggestions.tsx';
import { WhySlot } from './why/WhySlot.tsx';

const StickyStep = lazy(() => import('./StickyStep.tsx'));

interface Props {
  /** More for the lab's menu. */
  tools?: ComponentChildren;
  notice?: ComponentChildren;
  /** The time bar. */
  children: ComponentChildren;
}

/** The lab beside a lesson, on the site and in embeds: the toolbar, its panes, and the terminals below them. */
export function LessonPanes({ tools, notice, children }: Props): JSX.Element {
  const { layout, t } = useLab();
  const notices = (
    <>
      <Tip t={t} />
      {notice}
      <StepNotice t={t} />
    </>
  );
  return (
    <>
      <TextSplitter t={t} />
      {layout.phoneView.value !== 'text' && <StickyStep t={t} />}
      <LabPanes {...{ t, tools, notices }} suggestions={<Suggestions t={t} />}>
        {children}
      </LabPanes>
      <PhoneBar t={t} />
      <WhySlot t={t} />
      <LiveRegion />
    </>
  );
}
