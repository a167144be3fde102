import { readEnvelope, version, type LabEvent } from '../../ui/embedded/messages.ts';
import { Activity, type ActivitySteps } from './activity.ts';
import { findApi } from './api.ts';
import { Session } from './session.ts';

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

const page = JSON.parse(document.getElementById('package')!.textContent) as PackagePage;
const api = findApi(window.parent === window ? window : window.parent) ?? findApi(window);
const session = api && new Session(api, (isSaved) => (document.getElementById('unsaved')!.hidden = isSaved));
const activity = session?.isOpen ? new Activity(session, page) : undefined;

const query = new URLSearchParams({
  theme: 'auto',
  text: 'full',
  ...(activity?.stepToOpen === undefined ? {} : { step: activity.stepToOpen }),
});
const frame = document.querySelector('iframe')!;
frame.src = `${page.frame}?${query}${page.exercise ?? ''}`;
document.getElementById('unrecorded')!.hidden = activity !== undefined;

function hear(event: LabEvent): void {
  if (event.type === 'step') activity?.opened(event.step);
  if (event.type === 'complete') activity?.solved(event.step, event.shown ?? false);
}

addEventListener('message', ({ source, data }) => {
  if (source !== frame.contentWindow || readEnvelope(data)?.['type'] !== 'hello') return;
  const { port1, port2 } = new MessageChannel();
  port1.onmessage = ({ data: event }: MessageEvent<LabEvent>) => hear(event);
  frame.contentWindow!.postMessage({ swarmbox: version, type: 'connect' }, '*', [port2]);
});

addEventListener('pagehide', () => session?.finish(), { once: true });
