import { effect, untracked } from '@preact/signals';
import { render, type JSX } from 'preact';
import { ClassShift } from '../exam/class-shift.ts';
import { pageProfile } from '../../../../ui/storage/course-storage.ts';
import { classAssigning } from '../state/homework.ts';
import { Learner } from '../state/learner.ts';
import type { ClassLink } from '../../../../ui/lab/start/class-link.ts';
import type { Membership } from '../state/membership.ts';
import type { LabPage } from '../../../../ui/lab/lab-page.ts';
import type { OpenShift } from '../../../on-call/ui/shift/current-shift.ts';
import type { Locale } from '../../../../ui/words/index.ts';
import { ClassBar } from './ClassBar.tsx';
import { LinkBar } from './LinkBar.tsx';
import { OutsideBar } from './OutsideBar.tsx';
import { PersonBar } from './PersonBar.tsx';
import * as appCss from '../../../../ui/layout/app.module.css';

/** Shows a bar between the top bar and the page. Returns a function that removes it. */
function showBar(bar: JSX.Element): () => void {
  const place = document.createElement('div');
  document.querySelector(`.${appCss.stage}`)!.before(place);
  render(bar, place);
  return () => {
    render(null, place);
    place.remove();
  };
}

/** Says whose work a page shows, outside a live class. Returns a function that removes the bar. */
export const showPersonBar = (locale: Locale, isAssignment: boolean): (() => void) =>
  showBar(<PersonBar {...{ locale, isAssignment }} />);

/** Joins the live class that the learner is a member of, and shows the hints of a class link. */
export function showClassBars(page: LabPage, member: Membership | undefined, link: ClassLink | undefined): void {
  const hints = link?.hints ?? [];
  if (member) {
    const learner = new Learner(page.locale, member);
    learner.attach(page);
    learner.start();
    showBar(<ClassBar locale={page.locale} learner={learner} />);
  } else if (link || pageProfile() !== '') showPersonBar(page.locale, link !== undefined);
  const code = member ? undefined : classAssigning(page.lesson?.lesson.id);
  if (code) showBar(<OutsideBar locale={page.locale} code={code} />);
  if (hints.length > 0) showBar(<LinkBar locale={page.locale} hints={hints} />);
}

/** Joins the live class from a shift. Returns how to disconnect. */
export function showShiftBar(open: OpenShift, member: Membership): () => void {
  const { locale, incident } = open;
  const learner = new Learner(locale, member);
  const shift = new ClassShift(open, learner);
  const { id } = shift;
  const stopAttaching = effect(() => {
    if (!incident.value) return;
    const { index, attempt, page } = incident.value;
    // Each change of the time costs a request, so it's rounded down to ten seconds.
    return untracked(() =>
      learner.attach(page, () => ({ id, index, seconds: 10 * Math.floor(attempt.elapsed / 10e6) })),
    );
  });
  const stopFollowing = shift.follow();
  learner.start();
  const hide = showBar(<ClassBar {...{ locale, learner }} openShift={shift} />);
  return () => {
    stopFollowing();
    stopAttaching();
    learner.stop();
    hide();
  };
}
