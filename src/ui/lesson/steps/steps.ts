import { effect } from '@preact/signals';
import type { FirstStep, LessonRunner } from '../../../client/lesson-runner.ts';
import { continueAt } from './reading.ts';
import * as lessonTextCss from '../text/lesson-text.module.css';

/* The steps in the page's address and history. */

/** The step or former step that the address names. Step IDs contain no characters that addresses escape. */
const namedInAddress = (): HTMLElement | undefined =>
  [...document.querySelectorAll<HTMLElement>(`.${lessonTextCss.step}, .former-step`)].find(
    ({ id }) => `#${id}` === location.hash,
  );

/** The state of an entry in the browser's history, which outlasts a reload. */
interface AddressState {
  /** The address was set by the page, not by a link. */
  readonly followed?: true;
  /** The step that the entry shows. Its address may hold something else, such as a class. */
  readonly step?: string;
}

const addressState = (): AddressState => (history.state as AddressState | null) ?? {};

/**
 * The step that a link leads to; undefined once the page has set the address itself, and for a step that has moved to
 * another lesson, to which LessonPage.astro goes.
 */
function linkedStep(): string | undefined {
  const named = namedInAddress();
  if (addressState().followed || named?.dataset['movedTo']) return undefined;
  return named?.closest<HTMLElement>(`.${lessonTextCss.step}`)?.dataset['step'];
}

/** The step to begin with. A script in LessonPage.astro has chosen one before anything was drawn. */
export function firstStep(): FirstStep {
  const linked = linkedStep();
  if (linked !== undefined) return { id: linked, from: 'link' };
  const id = document.querySelector<HTMLElement>(`.${lessonTextCss.step}[data-now]`)!.dataset['step']!;
  return { id, from: document.getElementById('text')?.hasAttribute('data-placed') ? 'progress' : 'default' };
}

/** Follows links to other steps. Each step that the learner goes to gets an entry in the browser's history. */
export function connectSteps(runner: LessonRunner): void {
  const noteStep = (): void => history.replaceState({ ...addressState(), step: runner.shownStep }, '');
  noteStep();
  let before = runner.shownStep;
  effect(() => {
    const step = runner.shownStep;
    if (step === before) return;
    before = step;
    const state: AddressState = { followed: true, step };
    const address = location.hash === '' || namedInAddress() ? `#${step}` : undefined;
    // After a link, or Back or Forward, the browser is already at the entry for this step.
    const hasEntry = (addressState().step ?? step) === step;
    if (runner.isStepChosen && !hasEntry) history.pushState(state, '', address);
    else history.replaceState(state, '', address);
  });
  const follow = (step: string | undefined): void => {
    if (step !== undefined) withFocus(runner, () => runner.goTo(step));
  };
  addEventListener('popstate', () => follow(addressState().step));
  addEventListener('hashchange', () => {
    follow(linkedStep());
    noteStep();
  });
}

/** Goes to the next step, and moves the focus to its heading. */
export const goForward = (runner: LessonRunner): void => withFocus(runner, () => runner.next());

/** Goes to the previous step, and moves the focus to its heading. */
export const goBack = (runner: LessonRunner): void => withFocus(runner, () => runner.previous());

function withFocus(runner: LessonRunner, navigate: () => void): void {
  const before = runner.shownStep;
  navigate();
  const heading = document.querySelector<HTMLElement>(`.${lessonTextCss.step}[data-now] h2`);
  if (heading && runner.shownStep !== before) continueAt(heading);
}
