import { moments } from '../../../client/moments.ts';
import { stepsIn } from '../../../client/script.ts';
import type { EarlierLab } from '../../../client/storage/saved-lab.ts';
import { fill } from '../../words/index.ts';
import { timelineWords } from '../../words/sections/timeline.ts';
import type { LabPage } from '../lab-page.ts';
import { branchOf } from './branches.ts';
import { elapsed } from './elapsed.ts';
import { momentInWords, stepTitle } from './moment-words.ts';

/** The most characters of a command in the list. */
const longestCommand = 60;

/** Describes an earlier lab by how it differs from the current one. */
export function earlierInWords(page: LabPage, { lab: { lines } }: EarlierLab): string {
  const step = stepsIn(lines).at(-1);
  const branch = branchOf(lines, page.lab.lines);
  // A lesson that was started over is best known by the step that it had reached.
  if (branch && (branch.shared > 0 || step === undefined)) {
    const w = timelineWords[page.locale];
    const what = momentInWords(page, branch.first);
    return fill(branch.more > 0 ? w.longBranch : w.branch, {
      time: elapsed(branch.at - page.timeline.origin),
      what: what.length > longestCommand ? `${what.slice(0, longestCommand - 1)}…` : what,
      n: branch.more,
    });
  }
  const n = moments(lines).filter(({ kind }) => kind !== 'step').length;
  return fill(page.t.earlierLab, { n, what: step === undefined ? '' : stepTitle(page, step) }).replace(/: $/, '');
}
