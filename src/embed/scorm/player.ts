import { databaseValues } from '../../client/storage/database-values.ts';
import { filesKey } from '../../client/storage/progress-store.ts';
import { compressed, decompressed } from '../../sharing/compressed.ts';
import { readState } from '../../ui/embedded/lab-state.ts';
import { readEnvelope, type LabEvent } from '../../ui/embedded/messages.ts';
import { packagedOption } from '../../ui/embedded/packaged.ts';
import type { Scorm } from './api.ts';
import { Channel } from '../element/channel.ts';
import { prefixOf } from './backup.ts';
import { CoursePage, type PackagedCourse } from './course-page.ts';
import { KeptLab } from './kept-lab.ts';
import type { SavedProgress } from './progress.ts';
import { Activity, type ActivitySteps, type SaveState } from './activity.ts';
import { expectingLearner, isOtherLearner } from './expected-learner.ts';
import { findApi } from './find-api.ts';

/*
 * The page of a course package: shows a lesson in its frame, and reports the learner's progress to the learning system.
 * On a plain web server the lesson works too, and the page says that no progress is recorded.
 */

/** The package page's data about its lesson: JSON in the element `package`. */
export interface PackagePage extends ActivitySteps {
  /** The frame's address, without the query. */
  readonly frame: string;
  /** The exercise that the frame shows, as a fragment for its address; absent for a lesson. */
  readonly exercise?: string;
  /** The lesson's ID, if it's a project. */
  readonly project?: string;
  /** Only if the lesson shares its activity with others. */
  readonly course?: PackagedCourse;
}

/** The most bytes that a project's files may unpack to. */
const maxFileBytes = 2_000_000;

function showState(state: SaveState, signInAddress: string | undefined): void {
  const shown = signInAddress ? `signed-out-${state}` : state;
  for (const warning of document.querySelectorAll<HTMLElement>('[role=alert] p')) warning.hidden = warning.id !== shown;
  if (signInAddress)
    for (const link of document.querySelectorAll<HTMLAnchorElement>('[role=alert] a')) link.href = signInAddress;
  document.getElementById('record')!.hidden = state !== 'saved';
  window.onbeforeunload = shown === 'unsaved' ? (event) => event.preventDefault() : null;
}

/** A lab always starts with nothing ticked, so a returning learner needs to hear that their work still counts. */
function showRecord({ solved, isComplete }: Activity['atLaunch']): void {
  if (solved === 0 && !isComplete) return;
  const line = document.getElementById(isComplete ? 'completed' : 'recorded')!;
  line.textContent = line.textContent.replace('{n}', String(solved));
  line.hidden = false;
}

async function openActivity(page: PackagePage, api: Scorm, course: CoursePage | undefined): Promise<Activity> {
  // Moodle clears `localStorage` at every sign-in (lib/amd/src/storage_validation.js).
  const store = await databaseValues('swarmbox:scorm');
  const learner = (): string => api.LMSGetValue('cmi.core.student_id');
  const activity = new Activity(page, {
    api,
    store,
    path: location.pathname,
    onState: (state) => showState(state, api.signInAddress && expectingLearner(api.signInAddress, learner())),
  });
  showRecord(activity.atLaunch);
  const query = frameElement?.ownerDocument.location.search ?? '';
  document.getElementById('other-learner')!.hidden = !isOtherLearner(
    query,
    activity.session.read('cmi.core.student_id'),
  );
  addEventListener('online', () => activity.session.retry());
  addEventListener('pagehide', () => (course?.isMoving ? activity.session.retry() : activity.session.finish()), {
    once: true,
  });
  if (activity.session.isOpen) course?.follow(learner());
  return activity;
}

/** The files that passed the project, if the LMS has them. */
async function recordedFiles({ project }: PackagePage, { progress }: Activity): Promise<Record<string, string>> {
  if (project === undefined || progress.files === undefined) return {};
  const bytes = await decompressed(progress.files, maxFileBytes).catch(() => undefined);
  return bytes ? { [filesKey(project)]: new TextDecoder().decode(bytes) } : {};
}

/** Keeps the lab in the browser, and a project's files in the LMS too. Returns what to do with each of the frame's states. */
async function keepLab(page: PackagePage, activity: Activity, learner: string, channel: Channel) {
  const lab = new KeptLab({ learner, path: location.pathname });
  const first = await lab.open(activity.unsolvedStep, await recordedFiles(page, activity));
  const filesIn = (state: string): string | undefined => readState(state).files[filesKey(page.project ?? '')];
  let [latest, files] = [first, filesIn(first)];
  return {
    restore: (): void => void channel.ask({ type: 'restore', state: latest }).catch(() => undefined),
    save: async (state: string): Promise<void> => {
      const [before, saving] = [files, lab.save(state)];
      [latest, files] = [state, filesIn(state)];
      // A lesson loses little without its lab, since it resumes at the same step.
      saving.catch(() => page.project !== undefined && channel.ask({ type: 'unsaved' })).catch(() => undefined);
      if (files !== undefined && files !== before)
        activity.add({ solved: [], shown: [], files: await compressed(new TextEncoder().encode(files)) });
    },
  };
}

/** An LMS only tells a window what was recorded when it opens, so the windows tell each other. */
function joinOtherWindows(activity: Activity, learner: string): () => void {
  const windows = new BroadcastChannel(prefixOf({ learner, path: location.pathname }));
  windows.addEventListener('message', ({ data }: MessageEvent<SavedProgress>) => activity.add(data));
  let told = activity.progress;
  return () => void (told !== activity.progress && windows.postMessage((told = activity.progress)));
}

async function play(page: PackagePage): Promise<void> {
  const api = findApi(window.parent === window ? window : window.parent) ?? findApi(window);
  const course = api && page.course && new CoursePage(api, page.course);
  if (course?.resume()) return;
  const activity = api && (await openActivity(page, course?.record ?? api, course));
  // Without an ID, learners who share the browser couldn't be told apart.
  const learner = activity?.session.read('cmi.core.student_id');
  const channel = new Channel((event) => void hear(event));
  const lab = learner ? await keepLab(page, activity!, learner, channel) : undefined;
  const tellOtherWindows = learner ? joinOtherWindows(activity!, learner) : undefined;
  const query = new URLSearchParams({
    theme: 'auto',
    text: 'full',
    [packagedOption]: '',
    ...(lab && { remember: '1' }),
    ...(activity?.stepToOpen === undefined ? {} : { step: activity.stepToOpen }),
  });
  const frame = document.querySelector('iframe')!;
  frame.src = `${page.frame}?${query}${page.exercise ?? ''}`;
  document.getElementById('unrecorded')!.hidden = activity?.session.isOpen ?? false;

  async function hear(event: LabEvent): Promise<void> {
    if (event.type === 'step') activity?.opened(event.step);
    if (event.type === 'state') await lab?.save(event.state);
    if (event.type === 'complete') {
      document.getElementById('record')!.replaceChildren();
      activity?.solved(event.step, event.shown ?? false);
    }
    tellOtherWindows?.();
  }

  addEventListener('message', ({ source, data }) => {
    if (!source || source !== frame.contentWindow || readEnvelope(data)?.['type'] !== 'hello') return;
    channel.open(source);
    lab?.restore();
    channel.sendWaiting();
  });
}

void play(JSON.parse(document.getElementById('package')!.textContent) as PackagePage);
