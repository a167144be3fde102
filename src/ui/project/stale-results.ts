import type { Judgement } from '../../lessons/checks/predicate.ts';
import type { LabPage } from '../lab/lab-page.ts';

/** Why a test's results may not be about the files that the learner sees; undefined if they are. */
export function stalenessOf(
  { lab, editor }: LabPage,
  verdicts: readonly Judgement[],
): 'unsaved' | 'savedSince' | undefined {
  if (editor.unsaved.value.size > 0) return 'unsaved';
  const tested = verdicts.find(({ result }) => result?.drill)?.result?.drill?.start.lines;
  return lab.lines.slice(tested ?? Infinity).some(({ input }) => input.type === 'file.write')
    ? 'savedSince'
    : undefined;
}
