import { useEffect, useState } from 'preact/hooks';
import type { Change } from '../../model/convert/index.ts';
import type { Converted } from '../../model/project/convert-project.ts';

/** Milliseconds without a keystroke, after which the stack file is read again. */
const pause = 200;

/** A conversion's list, with the lines to read as they are in the user's version of the stack file. */
export function useChanges(converted: Converted, stack: string): readonly Change[] {
  const [edited, setEdited] = useState<{ converted: Converted; changes: readonly Change[] }>();
  useEffect(() => {
    if (stack === converted.base) return setEdited(undefined);
    let isCurrent = true;
    const read = async (): Promise<void> => {
      const { withEdits } = await import('../../model/project/with-edits.ts');
      if (isCurrent) setEdited({ converted, changes: withEdits(converted, stack).changes });
    };
    const timer = setTimeout(() => void read(), pause);
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [converted, stack]);
  return edited?.converted === converted ? edited.changes : converted.changes;
}
