import { effect } from '@preact/signals';
import { isGrowing } from '../../ui/embedded/growing.ts';
import type { ViewName } from '../../ui/embedded/options.ts';
import type { LabPage } from '../../ui/lab/lab-page.ts';
import { pressedInSolution } from '../../ui/lab/map/needed-action.ts';
import { placeLabInText } from './lab-in-text.ts';
import * as lessonTextCss from '../../ui/lesson/text/lesson-text.module.css';
import * as workCss from '../../ui/lab/work.module.css';
import '../styles/frame-layout.module.css';

/** How much there is to read: nothing, only goals, or a text. */
export type Reading = 'none' | 'goals' | 'text';

/** Tells frame-layout.module.css what the frame has to show, and chooses the view that a small one starts with. */
export function arrange(page: LabPage, view: ViewName, reading: Reading): void {
  const { layout, diagrams } = page;
  const { dataset, classList } = document.documentElement;
  classList.add('lesson');
  dataset['reading'] = reading;
  if (view !== 'split') {
    dataset['only'] = view;
    if (!isGrowing() && matchMedia('(max-width: 900px), (max-height: 569px)').matches) layout.expanded.value = view;
  }
  layout.showView(view !== 'split' || diagrams.preset !== undefined || reading === 'none' ? 'lab' : 'text');
  // The poster has just shown the goal.
  if (reading === 'goals' && layout.phoneView.value === 'text' && !isGrowing()) layout.revealTerminal();
  if (view === 'split' && reading === 'text') showTextOfEachStep(page);
  if (reading === 'text' && document.querySelector(`.${lessonTextCss.step}`)) placeLabInText();
  if (reading !== 'none') markMapFirst(page);
}

function showTextOfEachStep({ lesson: runner, layout }: LabPage): void {
  let before = runner!.shownStep;
  effect(() => {
    const step = runner!.shownStep;
    // Going back in time changes the step too.
    if (step !== before && runner!.isStepChosen) layout.showView('text');
    before = step;
  });
}

/** Marks the steps that begin with a button in the diagram. */
function markMapFirst(page: LabPage): void {
  effect(() => {
    const [first] = page.diagrams.step?.solution ?? [];
    const isPressed = typeof first === 'object' && 'type' in first && pressedInSolution(page) !== undefined;
    document.querySelector(`.${workCss.work}`)?.toggleAttribute('data-map-first', isPressed);
  });
}
