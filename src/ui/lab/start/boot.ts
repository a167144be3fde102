import { effect } from '@preact/signals';
import type { LabStore } from '../../../client/storage/lab-store.ts';
import { readFragment } from './class-link.ts';
import { pageProfile } from '../../storage/course-storage.ts';
import type { LabPage } from '../lab-page.ts';
import type { LoadedLesson } from '../../../course/published.ts';
import { loadFromCourse } from './load-lesson.ts';
import { readPageConfig } from './page-config.ts';
import { removePreference, savePreference } from '../../storage/preferences.ts';
import { connectSteps, firstStep } from '../../lesson/steps/steps.ts';
import { startStepBars } from '../../lesson/steps/step-bars.ts';
import { markStepSections } from '../../lesson/steps/step-sections.ts';
import { startStepPanes } from '../../lesson/steps/step-panes.ts';
import { startRecallTicks } from '../../lesson/recall/ticks.ts';
import { keepAboveKeyboard } from '../keyboard-room.ts';
import { createSitePage, startSitePage } from './site-page.ts';
import { startsWithSetUp } from './starts-with-set-up.ts';
import { showScreen } from '../terminal/screen/screens.ts';

/** A lesson, with its own store if it must not be saved in the browser. */
type PageLesson = LoadedLesson & { readonly store?: LabStore };

/** The entry of a lesson, a challenge, a review task and the home page: opens the lab and shows its first terminal. */
export async function boot(): Promise<void> {
  const { locale, header, lesson: name, isReview, setup, revision } = readPageConfig();
  const load = isReview ? loadReview : loadFromCourse;
  const lesson: PageLesson | undefined = name === undefined ? undefined : await load(name).catch(() => undefined);
  if (name !== undefined && !lesson) return reportMissingCode();
  // A class link has a seed of its own. Its lab is saved apart from the learner's.
  const seed = readFragment(location.hash)?.seed;
  const page = createSitePage({
    locale,
    header: { ...header, seed: seed ?? header.seed },
    name: [name ?? 'home', seed, revision].filter((part) => part !== undefined).join(' '),
    lesson: lesson && { ...lesson, first: firstStep() },
    store: lesson?.store,
    setup,
  });
  if (!lesson) rememberHomeLab(page);
  startSitePage(page);
  const frame = document.querySelector<HTMLElement>('.screen')!;
  showScreen(page, frame);
  endStartAtPrompt(page, frame);
  if (!page.lesson) return;
  markStepSections(page.lesson);
  connectSteps(page.lesson);
  startStepBars(page.lesson, locale);
  startStepPanes(page, page.lesson);
  startRecallTicks(page);
  // Only touch screens have a keyboard that covers the page.
  if (navigator.maxTouchPoints > 0) keepAboveKeyboard();
}

async function loadReview(name: string): Promise<PageLesson | undefined> {
  const [lesson, { reviewLab }] = await Promise.all([loadFromCourse(name), import('./review-lab.ts')]);
  return lesson && reviewLab(lesson.content, firstStep().id);
}

/** Notes whether the home page has a saved lab, which it must know before it is drawn: see Home.astro. */
function rememberHomeLab({ lab }: LabPage): void {
  const name = `front-lab${pageProfile()}`;
  lab.eachRun((run) => {
    if (run.origin === 'new') removePreference(name);
    const stop = run.on('line', () => {
      if (!run.hasWork) return;
      savePreference(name, 'kept');
      stop();
    });
  });
}

/** Shows the message of LoadFailure.astro. */
function reportMissingCode(): void {
  document.querySelector<HTMLElement>('[data-unloaded]')!.hidden = false;
  endStart();
}

/** Lets the page load its components and fonts: see `starting` in Head.astro. */
const endStart = (): void => document.documentElement.classList.remove('starting');

/** Ends the start as soon as the prompt has been painted, or it is clear that the prompt will take longer. */
function endStartAtPrompt({ lab, lesson }: LabPage, frame: HTMLElement): void {
  const isPrepared = !lesson || lesson.lesson.steps[0]?.id !== lesson.shownStep || startsWithSetUp(lesson.lesson);
  // A phone shows the text first.
  if (isPrepared || frame.querySelector('.glass')?.clientHeight === 0) return endStart();
  effect(() => {
    if (lab.phase.is === 'replaying' || lab.phase.is === 'failed') endStart();
  });
  new MutationObserver((_, observer) => {
    if (!frame.querySelector('.xterm-rows')?.textContent.trim()) return;
    observer.disconnect();
    requestAnimationFrame(() => setTimeout(endStart));
  }).observe(frame, { childList: true, characterData: true, subtree: true });
}
