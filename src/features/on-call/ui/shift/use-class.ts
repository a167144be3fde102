import { signal } from '@preact/signals';
import { useEffect, useState } from 'preact/hooks';
import type { OpenIncident } from '../../../classroom/ui/state/learner.ts';
import { membership } from '../../../classroom/ui/state/membership.ts';
import type { ShiftProgress } from './shift-progress.ts';
import type { Locale } from '../../../../ui/words/index.ts';

/**
 * Connects a shift to the learner's live class, if they're in one. Call the result with each incident that opens, and call what
 * that returns when it closes.
 */
export function useClass(locale: Locale, progress: ShiftProgress): (incident: OpenIncident) => () => void {
  const [open] = useState(() => signal<OpenIncident | undefined>(undefined));
  useEffect(() => {
    const member = membership();
    // Without the class's code, the shift still works and can be handed in as a file.
    const joined = import('../../../classroom/ui/learner/mount.tsx').then(
      ({ showShiftBar, showPersonBar }) =>
        member ? showShiftBar(locale, member, progress, open) : showPersonBar(locale, true),
      () => undefined,
    );
    return () => void joined.then((leave) => leave?.());
  }, [locale, progress, open]);
  return (incident) => {
    open.value = incident;
    return () => {
      if (open.peek() === incident) open.value = undefined;
    };
  };
}
