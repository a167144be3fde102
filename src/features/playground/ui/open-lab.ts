import { loadDiagram } from '../../../ui/lab/environment.ts';
import type { LabPage } from '../../../ui/lab/lab-page.ts';
import { loadRecordedStep, recordedFolder } from '../../../ui/lab/start/load-recorded-step.ts';
import { showRecordedStart } from '../../../ui/lab/start/show-recorded-steps.ts';
import { createSitePage } from '../../../ui/lab/start/site-page.ts';
import type { Locale } from '../../../ui/words/index.ts';
import type { PlaygroundLab } from '../model/playground-address.ts';

/** Opens a lab before its panes are rendered, so that the worker and the network are busy meanwhile. */
export function openPlaygroundLab(lab: PlaygroundLab, locale: Locale, isRecorded: boolean): LabPage {
  const { key, header, start, setup = [], name = '', isFirstVisit = false } = lab;
  const page = createSitePage({ locale, name: key, header, start, setup });
  const folder = recordedFolder();
  if (folder !== undefined && isRecorded)
    showRecordedStart(page, () => {
      // The examples begin with this diagram. It asks for its code again if this fails.
      loadDiagram('replicas').catch(() => undefined);
      return loadRecordedStep(folder, name);
    });
  void page.open({ isFirstVisit });
  return page;
}
