import type { Judgement } from '../../lessons/checks/predicate.ts';
import type { LabPage } from '../lab/lab-page.ts';

/** Why a test's results may not be about the files that the learner sees; undefined if they are. */
export function stalenessOf(
  { lab, editor, testedFiles }: LabPage,
  verdicts: readonly Judgement[],
): 'unsaved' | 'savedSince' | undefined {
  if (editor.unsaved.value.size > 0) return 'unsaved';
  const tested = verdicts.find(({ result }) => result?.drill)?.result?.drill?.start.lines;
  if (tested === undefined) return undefined;
  const hasChanged =
    testedFiles?.haveChanged.value ?? lab.lines.slice(tested).some(({ input }) => input.type === 'file.write');
  return hasChanged ? 'savedSince' : undefined;
}
