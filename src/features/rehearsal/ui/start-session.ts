import { effect, signal, type ReadonlySignal } from '@preact/signals';
import type { Language } from '../../../i18n/text.ts';
import { releaseTag } from '../../../ui/offline/protocol.ts';
import { siteRoot } from '../../../ui/layout/site-root.ts';
import { keepRehearsal, keptRehearsal, takeHandedOver } from './state/saved-draft.ts';
import { RehearsalSession, type StartWorker } from './state/session.ts';
import { losesValues } from './state/without-passwords.ts';

/** Milliseconds from the last change until it's stored. */
const saveDelay = 500;

const startWorker: StartWorker = (task, onAnswer, onError) => {
  const worker = new Worker(new URL('embed/v1/tools.js', siteRoot()));
  worker.onmessage = ({ data }: MessageEvent<Parameters<typeof onAnswer>[0]>) => onAnswer(data);
  worker.onerror = onError;
  worker.postMessage(task);
  return () => {
    worker.onmessage = worker.onerror = null;
    worker.terminate();
  };
};

/** Starts the page's session with what this tab has kept, and keeps it from now on. */
export function startSession(language: Language): { session: RehearsalSession; isKept: ReadonlySignal<boolean> } {
  const release = document.querySelector<HTMLMetaElement>(`meta[name="${releaseTag}"]`)?.content ?? '';
  const session = new RehearsalSession(startWorker, keptRehearsal(release), language);
  const { draft, report } = session;
  const first = draft.value;
  const isKept = signal(true);
  const keep = (): void => {
    isKept.value = keepRehearsal({ draft: draft.value, report: report.value }, release) || draft.value === first;
  };
  effect(() => {
    void [draft.value, report.value];
    const timer = setTimeout(keep, saveDelay);
    return () => clearTimeout(timer);
  });
  addEventListener('pagehide', keep);
  addEventListener('beforeunload', (event) => {
    keep();
    if (!isKept.value || losesValues(draft.value)) event.preventDefault();
  });
  const handedOver = takeHandedOver();
  if (handedOver) session.load(handedOver);
  else session.open();
  return { session, isKept };
}
