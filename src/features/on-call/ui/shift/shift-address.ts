import type { IncidentIdProblem } from '../../model/id.ts';
import { parseShiftId, type ShiftId } from '../../model/shift/id.ts';

/** Reads `#shift=1-mixed-3-4127`. Undefined if the fragment names no shift. */
export function shiftIn(hash: string): ShiftId | IncidentIdProblem | undefined {
  // Some mail and chat programs escape the equals sign.
  const fields = new URLSearchParams(hash.replace(/^#/, '').replace(/%3d/gi, '='));
  const text = [...fields].find(([name]) => name.toLowerCase() === 'shift')?.[1];
  return text === undefined ? undefined : parseShiftId(text);
}
