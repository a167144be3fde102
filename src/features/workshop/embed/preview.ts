import type { buildLesson } from '../../../course/bundle/build-lesson.ts';
import type { Lesson } from '../../../lessons/model/schema.ts';
import type { FromPreview, ToPreview } from '../ui/editor/protocol.ts';
import type { RunningLab, StartLab } from '../../../ui/embedded/options.ts';
import { frameScripts } from '../../../ui/embedded/frame-scripts.ts';
import { followTheme } from '../../../ui/embedded/theme.ts';

/*
 * The script of a frame whose address has `?preview`: it runs the lesson that the workshop sends, and follows its edits.
 * That lesson is drawn without further checks, so only a page of the same origin may send one.
 */

const { base, newWorker, loadLab } = frameScripts();
const tell = (message: FromPreview): void => parent.postMessage(message, location.origin);
const showTheme = followTheme('auto');

/** What `lab.js` defines. */
const globals = self as unknown as { swarmboxLab: StartLab; swarmboxBuildLesson: typeof buildLesson };
const lessonOf = ({ data }: ToPreview): Lesson => globals.swarmboxBuildLesson(data.id, { lesson: data }).content;

async function start(draft: ToPreview): Promise<RunningLab> {
  const worker = newWorker();
  worker.catch(() => undefined);
  await loadLab('lesson.css');
  const lab = await globals.swarmboxLab({
    locale: draft.locale,
    view: 'split',
    controls: true,
    isDraft: true,
    lesson: draft.exercise ? undefined : lessonOf(draft),
    text: draft,
    lessonPage: new URL(`../../${draft.locale}/${draft.data.id}/`, base).href,
    exercise: draft.exercise?.source,
    step: draft.step,
    script: undefined,
    worker,
    startWorker: newWorker,
    tell: (event) => event.type === 'step' && tell({ preview: 'step', step: event.step }),
  });
  if ('why' in lab) throw new Error(lab.why);
  tell({ preview: 'drawn' });
  return lab;
}

let running: Promise<RunningLab> | undefined;
addEventListener('message', ({ source, origin, data: draft }: MessageEvent<ToPreview | null>) => {
  if (source !== parent || origin !== location.origin || !draft?.documents) return;
  showTheme(draft.theme);
  const shown = running?.then((lab) => lab.revise(lessonOf(draft), draft, draft.locale)) ?? (running = start(draft));
  shown.catch(() => tell({ preview: 'failed' }));
});
tell({ preview: 'waiting' });
