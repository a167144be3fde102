import type { Judgement } from '../../lessons/checks/predicate.ts';
import type { LabPage } from '../lab/lab-page.ts';

type Change = 'savedSince' | 'clusterChanged';

/** What has changed since the test that these results are from. */
export function changeSince({ lab, testedWork }: LabPage, verdicts: readonly Judgement[]): Change | undefined {
  const tested = verdicts.find(({ result }) => result?.drill)?.result?.drill?.start.lines;
  if (tested === undefined) return undefined;
  const changes = testedWork?.changes.value;
  const isSaved = changes?.files ?? lab.lines.slice(tested).some(({ input }) => input.type === 'file.write');
  if (isSaved) return 'savedSince';
  // The checks themselves notice a change to a service.
  return changes?.cluster || verdicts.some(({ isOutdated }) => isOutdated) ? 'clusterChanged' : undefined;
}

/** Why a test's results may not be about the files and the cluster that the learner sees; undefined if they are. */
export const stalenessOf = (page: LabPage, verdicts: readonly Judgement[]): Change | 'unsaved' | undefined =>
  page.editor.unsaved.value.size > 0 ? 'unsaved' : changeSince(page, verdicts);
