import { tabChannel } from '../../../ui/storage/browser-store.ts';
import { useLayoutEffect, useState } from 'preact/hooks';
import { MemoryBackend } from '../../../client/storage/memory.ts';
import { ProgressStore } from '../../../client/storage/progress-store.ts';
import { incidentStep, type Incident } from '../model/incident.ts';
import { headerFor } from '../../../lessons/model/starts.ts';
import { publishPage } from '../../../ui/lab/current-page.ts';
import { IncidentAttempt } from './state/incident.ts';
import { LabPage, type LabPageOptions } from '../../../ui/lab/lab-page.ts';
import { connectPage } from '../../../ui/lab/connect-page.ts';
import { keepAboveKeyboard } from '../../../ui/lab/keyboard-room.ts';
import { connectWorker, markPrompt } from '../../../ui/lab/start/site-page.ts';
import { handleSkipLinks } from '../../../ui/lab/accessibility/skip-links.ts';
import { incidentCapabilities, reviewCapabilities } from './capabilities.ts';

type Options = Pick<LabPageOptions, 'locale' | 'name' | 'store' | 'start' | 'startAt'> & {
  /** Whether no saved lab is expected, so that the set-up needn't wait for storage. */
  readonly isFirstVisit?: boolean;
};

/**
 * Runs an incident's lab for as long as the component is mounted. The arguments are read once, so give the component a
 * `key` that changes with them.
 */
export function useIncidentLab(
  incident: Incident,
  { isFirstVisit = false, ...options }: Options,
): { page: LabPage; attempt: IncidentAttempt } {
  const [{ page, attempt, tabs }] = useState(() => {
    // A lab with a given start is a copy, which other tabs needn't hear of.
    const tabs = options.start ? undefined : tabChannel();
    const page = new LabPage({
      ...options,
      tabs,
      header: options.start?.header ?? headerFor(incident.lesson),
      connect: connectWorker,
      capabilities: options.start ? reviewCapabilities : incidentCapabilities,
      lesson: { content: incident.lesson, first: { id: incidentStep, from: 'default' } },
      // An incident's progress is in its script.
      progress: new ProgressStore(new MemoryBackend().values),
    });
    const attempt = new IncidentAttempt(incident, page.lab);
    // The worker boots the hosts while the page renders.
    void page.open({ isFirstVisit });
    return { page, attempt, tabs };
  });
  useLayoutEffect(() => {
    const mounted = new AbortController();
    const until = { signal: mounted.signal };
    const { lab, layout, terminals } = page;
    layout.showView('text');
    connectPage(page, until);
    publishPage(page);
    markPrompt(page);
    handleSkipLinks(page, until);
    if (navigator.maxTouchPoints > 0) keepAboveKeyboard(until);
    return () => {
      mounted.abort();
      lab.close();
      tabs?.close();
      for (const host of terminals.opened) terminals.screenOf(host)?.dispose();
      if (document.labPage === page) delete document.labPage;
    };
  }, [page, tabs]);
  return { page, attempt };
}
