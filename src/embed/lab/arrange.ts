import { followInPage, isGrowing } from '../../ui/embedded/growing.ts';
import type { ViewName } from '../../ui/embedded/options.ts';
import type { LabPage } from '../../ui/lab/lab-page.ts';
import { shownFrame } from '../../ui/lab/terminal/enter.ts';

/** How much there is to read: nothing, only goals, or a text. */
export type Reading = 'none' | 'goals' | 'text';

/** Tells layout.css what the frame has to show, and chooses the view that a small one starts with. */
export function arrange({ layout, diagrams }: LabPage, view: ViewName, reading: Reading): void {
  const { dataset, classList } = document.documentElement;
  classList.add('lesson');
  dataset['reading'] = reading;
  if (view !== 'split') dataset['only'] = view;
  const wantsMap = diagrams.preset !== undefined && reading !== 'text';
  layout.showView(view !== 'split' ? view : wantsMap ? 'map' : reading === 'none' ? 'terminal' : 'text');
  // The text above the lab grows when a goal is met, which must not push the terminal away from a reader who is typing.
  addEventListener('resize', () => {
    if (isGrowing() && document.activeElement?.closest('.lower')) followInPage(shownFrame()!);
  });
}
