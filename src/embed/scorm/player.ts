import { databaseValues } from '../../client/storage/database-values.ts';
import { readEnvelope, version, type LabEvent } from '../../ui/embedded/messages.ts';
import { packagedOption } from '../../ui/embedded/packaged.ts';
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
}

function showState(state: SaveState, signInAddress: string | undefined): void {
  const shown = signInAddress ? `signed-out-${state}` : state;
  for (const warning of document.querySelectorAll<HTMLElement>('[role=alert] p')) warning.hidden = warning.id !== shown;
  if (signInAddress) for (const link of document.links) link.href = signInAddress;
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

/** Undefined outside a learning system. */
async function openActivity(page: PackagePage): Promise<Activity | undefined> {
  const api = findApi(window.parent === window ? window : window.parent) ?? findApi(window);
  if (!api) return undefined;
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
  addEventListener('pagehide', () => activity.session.finish(), { once: true });
  return activity;
}

async function play(page: PackagePage): Promise<void> {
  const activity = await openActivity(page);
  const query = new URLSearchParams({
    theme: 'auto',
    text: 'full',
    [packagedOption]: '',
    ...(activity?.stepToOpen === undefined ? {} : { step: activity.stepToOpen }),
  });
  const frame = document.querySelector('iframe')!;
  frame.src = `${page.frame}?${query}${page.exercise ?? ''}`;
  document.getElementById('unrecorded')!.hidden = activity?.session.isOpen ?? false;

  function hear(event: LabEvent): void {
    if (event.type === 'step') activity?.opened(event.step);
    if (event.type !== 'complete') return;
    document.getElementById('record')!.replaceChildren();
    activity?.solved(event.step, event.shown ?? false);
  }

  addEventListener('message', ({ source, data }) => {
    if (source !== frame.contentWindow || readEnvelope(data)?.['type'] !== 'hello') return;
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = ({ data: event }: MessageEvent<LabEvent>) => hear(event);
    frame.contentWindow!.postMessage({ swarmbox: version, type: 'connect' }, '*', [port2]);
  });
}

void play(JSON.parse(document.getElementById('package')!.textContent) as PackagePage);
