import { useEffect, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import type { Locale } from '../words/index.ts';
import type { HostSpec } from '../../lab/index.ts';
import { ShareLab } from '../sharing/ShareLab.tsx';
import { island, useLab } from './context.tsx';
import { LabPlaceholder } from './LabPlaceholder.tsx';
import { isForgetful } from '../storage/safari-storage.ts';
import { ControlSwitch } from './ControlSwitch.tsx';
import { lazy } from '../controls/lazy.tsx';
import { TimeBar } from './time/TimeBar.tsx';
import { LessonPanes } from './LessonPanes.tsx';

const SafariNotice = lazy(() => import('../storage/SafariNotice.tsx'));

/** The lab on a lesson's page. */
function LessonLab(props: { locale: Locale; hosts: readonly HostSpec[] }): JSX.Element {
  return (
    <LabPlaceholder {...props}>
      <Parts />
    </LabPlaceholder>
  );
}

export default island(LessonLab);

function Parts(): JSX.Element {
  const { lesson: runner, locale, t } = useLab();
  const [forgets, setForgets] = useState(false);
  useEffect(() => setForgets(isForgetful()), []);
  const hasWork = runner?.lesson.steps.some(({ id }) => runner.progress.isSolved(id)) === true;
  return (
    <LessonPanes tools={<ControlSwitch t={t} />} notice={hasWork && forgets && <SafariNotice locale={locale} t={t} />}>
      <TimeBar t={t} onReset={() => runner?.restartLesson()}>
        <ShareLab t={t} />
      </TimeBar>
    </LessonPanes>
  );
}
