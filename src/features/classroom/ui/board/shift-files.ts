import { maxShiftFile, readShiftFile } from '../../../on-call/model/shift/hand-in.ts';
import type { ShiftGrading } from '../state/shift-grading.ts';
import type { Locale } from '../../../../ui/words/index.ts';
import { classWords } from '../../words/index.ts';

/** Passes the hand-in files of shifts on for grading. Returns the other files, and a message for each that's beyond repair. */
export async function takeShiftFiles(
  files: Iterable<File>,
  grading: ShiftGrading,
  locale: Locale,
): Promise<{ others: File[]; problems: string[] }> {
  const others: File[] = [];
  const problems: string[] = [];
  // The browser empties the list of a drop as soon as the event is over.
  for (const file of [...files]) {
    const bytes = file.size > maxShiftFile ? undefined : await file.arrayBuffer().catch(() => undefined);
    const handIn = bytes && readShiftFile(new Uint8Array(bytes));
    if (handIn === undefined) others.push(file);
    else if (typeof handIn === 'string') problems.push(`${file.name}: ${classWords[locale][handIn]}`);
    else void grading.addFile(file.name, handIn);
  }
  return { others, problems };
}
