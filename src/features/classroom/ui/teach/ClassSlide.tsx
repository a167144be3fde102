import type { JSX } from 'preact';
import type { Locale } from '../../../../ui/words/index.ts';
import { PlanSlide } from '../../../plans/ui/slides/PlanSlide.tsx';
import { JoinPanel } from '../board/settings/JoinPanel.tsx';
import { findLiveClass } from './live-class.ts';

/** The slides between lessons, connected to the teacher's live class if there is one. */
export default function ClassSlide({ locale }: { locale: Locale }): JSX.Element {
  return <PlanSlide locale={locale} findClass={findLiveClass} Invitation={JoinPanel} />;
}
