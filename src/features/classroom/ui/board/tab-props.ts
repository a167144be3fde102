import type { Locale } from '../../../../ui/words/index.ts';
import type { PlanChoice } from '../../../plans/model/agenda.ts';
import type { ClassWords } from '../../words/index.ts';
import type { BoardState } from '../state/board.ts';
import type { useRequest } from '../state/use-request.ts';
import type { LessonChoice } from '../teach/LessonOptions.tsx';

export type TabId = keyof ClassWords['tabs'];

/** What the panel of every tab gets. Only the open tab's panel is rendered. */
export interface TabProps {
  readonly locale: Locale;
  readonly board: BoardState;
  readonly lessons: readonly LessonChoice[];
  readonly plans: readonly PlanChoice[];
  /** The hosts of a class that is on no lesson. */
  readonly playgroundHosts: readonly string[];
  /** Whether the site has the on-call page, without which there are no shifts. */
  readonly hasShifts: boolean;
  /** The class's export, which goes on while another tab is open. */
  readonly exporting: ReturnType<typeof useRequest>;
  readonly openTab: (tab: TabId) => void;
}
