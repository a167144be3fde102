import { hasOpenQuestion } from '../../lesson/goal/open-questions.ts';
import type { LabPage } from '../lab-page.ts';
import { Directory } from './directory.ts';
import type { Knowledge } from './mentions.ts';
import { withholdsDetails } from './withheld.ts';

/** Returns a function for what a page knows of its lab. That is nothing while the lab is on its way somewhere. */
export function knowledgeOf(page: LabPage): () => Knowledge | undefined {
  let directory: Directory | undefined;
  return () => {
    const { view, history } = page.drawn;
    if (!view || !page.lab.isReady) return undefined;
    const isCurrent = (['swarm', 'hosts', 'containers'] as const).every((part) => directory?.view[part] === view[part]);
    if (!directory || !isCurrent) directory = new Directory(view, history.tasks);
    return { directory, isDiscreet: withholdsDetails(page) || hasOpenQuestion(page) };
  };
}
