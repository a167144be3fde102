import type { LabStore } from '../../../client/storage/lab-store.ts';
import { readFragment } from './class-link.ts';
import { pageProfile } from '../../storage/course-storage.ts';
import type { LabPage } from '../lab-page.ts';
import type { LoadedLesson } from '../../../course/published.ts';
import { loadFromCourse } from './load-lesson.ts';
import { endStart, endStartWhenShown } from './end-start.ts';
import { loadRecordedStep, recordedFolder } from './load-recorded-step.ts';
import { hasRecording } from '../recorded-steps.ts';
import { showRecordedSteps } from './show-recorded-steps.ts';
import { readPageConfig } from './page-config.ts';
import { removePreference, savePreference } from '../../storage/preferences.ts';
import { connectSteps, firstStep } from '../../lesson/steps/steps.ts';
import { startStepBars } from '../../lesson/steps/step-bars.ts';
import { markStepSections } from '../../lesson/steps/step-sections.ts';
import { startStepPanes } from '../../lesson/steps/step-panes.ts';
import { keepAboveKeyboard } from '../keyboard-room.ts';
import { connectSitePage, createSitePage } from './site-page.ts';
import { showScreen } from '../terminal/screen/screens.ts';
import * as terminalCss from '../terminal/terminal.module.css';

/** A lesson. A review task has its own store, because it must not be saved in the browser, and brings its fault. */
type PageLesson = LoadedLesson & { readonly store?: LabStore; readonly faultNumber?: number | undefined };

/** The entry of a lesson, a challenge, a review task and the home page: opens the lab and shows its first terminal. */
export async function boot(): Promise<void> {
  const { locale, header, lesson: name, isReview, setup, revision } = readPageConfig();
  const load = isReview ? loadReview : loadFromCourse;
  const lesson: PageLesson | undefined = name === undefined ? undefined : await load(name).catch(() => undefined);
  if (name !== undefined && !lesson) return reportMissingCode();
  // A class link has a seed of its own. Its lab is saved apart from the learner's.
  const { seed, files = [] } = readFragment(location.hash) ?? {};
  const page = createSitePage({
    locale,
    header: { ...header, seed: seed ?? header.seed },
    name: [name ?? 'home', seed, revision].filter((part) => part !== undefined).join(' '),
    lesson: lesson && { ...lesson, first: firstStep() },
    store: lesson?.store,
    setup,
  });
  if (!lesson) rememberHomeLab(page);
  if (lesson?.faultNumber) page.lesson!.faultNumber = lesson.faultNumber;
  const isRecorded = seed === undefined && files.length === 0 && startRecordings(page);
  void page.open({ isFirstVisit: page.lesson?.progress.isFirstVisit ?? false });
  connectSitePage(page);
  const frame = document.querySelector<HTMLElement>(`.${terminalCss.screen}`)!;
  showScreen(page, frame);
  endStartWhenShown(page, frame, isRecorded);
  if (!page.lesson) return;
  markStepSections(page.lesson);
  connectSteps(page.lesson);
  startStepBars(page.lesson, locale);
  startStepPanes(page, page.lesson);
  // Only touch screens have a keyboard that covers the page.
  if (navigator.maxTouchPoints > 0) keepAboveKeyboard();
}

async function loadReview(name: string): Promise<PageLesson | undefined> {
  const [lesson, { reviewLab }] = await Promise.all([loadFromCourse(name), import('./review-lab.ts')]);
  return lesson && reviewLab(lesson.content, firstStep().id);
}

/** Draws the lesson's recorded steps while its lab is prepared. Returns whether the step that is shown has one. */
function startRecordings(page: LabPage): boolean {
  const [folder, runner] = [recordedFolder(), page.lesson];
  if (folder === undefined || !runner) return false;
  showRecordedSteps(page, async (step) => {
    const recorded = await loadRecordedStep(folder, step);
    if (!recorded) endStart();
    return recorded;
  });
  return hasRecording(runner.lesson, runner.shownStep);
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
