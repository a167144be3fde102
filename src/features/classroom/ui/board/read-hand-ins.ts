import { EncodingError, textOfFile } from '../../../../text/text-file.ts';
import { fill } from '../../../../ui/words/index.ts';
import { maxShiftFile, readShiftFile, type ShiftHandIn } from '../../../on-call/model/shift/hand-in.ts';
import { maxFile, readHandIn, type ReceivedFile } from '../../model/hand-in-file.ts';
import type { ClassWords } from '../../words/index.ts';
import type { LessonChoice } from '../teach/LessonOptions.tsx';

/** Reads the hand-in file of a shift or a lesson. For anything else, returns a message that names the file. */
export async function readHandInFile(
  file: File,
  lessons: readonly LessonChoice[],
  w: ClassWords,
): Promise<ShiftHandIn | ReceivedFile | string> {
  const { name, size } = file;
  if (size > maxShiftFile) return fill(w.fileTooLarge, { name });
  try {
    const bytes = new Uint8Array(await file.arrayBuffer());
    const shift = readShiftFile(bytes);
    if (shift !== undefined) return typeof shift === 'string' ? `${name}: ${w[shift]}` : shift;
    if (size > maxFile) return fill(w.fileTooLarge, { name });
    const read = readHandIn(textOfFile(bytes));
    if (read && lessons.some(({ id }) => id === read.lesson)) return read;
    if (read?.fault) return `${name}: ${w[read.fault]}`;
  } catch (error) {
    if (error instanceof EncodingError) return fill(w.notText, { name });
  }
  return fill(w.unreadable, { name });
}
