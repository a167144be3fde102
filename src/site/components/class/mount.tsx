import { render, type JSX } from 'preact';
import { Learner } from '../../state/class/learner.ts';
import type { Membership } from '../../state/class/membership.ts';
import type { LabPage } from '../../state/lab-page.ts';
import { ClassBar } from './ClassBar.tsx';
import { LinkBar } from './LinkBar.tsx';

/** Shows a bar between the top bar and the page. */
function showBar(bar: JSX.Element): void {
  const place = document.createElement('div');
  document.querySelector('.stage')!.before(place);
  render(bar, place);
}

/** Joins the live class that the learner is a member of, and shows the hints of a class link. */
export function showClassBars(page: LabPage, member: Membership | undefined, hints: readonly string[]): void {
  if (member) {
    const learner = new Learner(page, member);
    learner.start();
    showBar(<ClassBar locale={page.locale} learner={learner} />);
  }
  if (hints.length > 0) showBar(<LinkBar locale={page.locale} hints={hints} />);
}
