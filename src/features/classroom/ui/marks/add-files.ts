import { SharingError } from '../../../../sharing/index.ts';
import { cleanName } from '../../../../text/clean-name.ts';
import { fill } from '../../../../ui/words/index.ts';
import { formatShiftId } from '../../../on-call/model/shift/id.ts';
import { shiftItem } from '../../model/marks/assignments.ts';
import { labsOfLesson, labsOfShift } from '../../model/marks/file-labs.ts';
import { nameKey, shortened, personLimits, unnumbered } from '../../model/people.ts';
import type { LearnerRow } from '../../model/protocol.ts';
import { classWords, markWords } from '../../words/index.ts';
import { readHandInFile } from '../board/read-hand-ins.ts';
import type { TabProps } from '../board/tab-props.ts';
import { problemText } from '../state/use-request.ts';

type Person = Pick<LearnerRow, 'id' | 'name' | 'identity'>;

export interface FileOutcome {
  readonly message: string;
  /** The file hasn't been added yet, because it could be from any of these people. */
  readonly choices?: readonly { readonly person: Person; readonly choose: () => Promise<FileOutcome> }[];
}

/** Either name may be shortened, and the one in a file may lack the number that tells namesakes apart. */
const mayBe = ({ name }: Person, named: string): boolean =>
  [name, shortened(name), unnumbered(name)].some((form) => nameKey(form) === nameKey(named)) ||
  nameKey(name) === nameKey(shortened(named));

/** Stores hand-in files with the class, each for the person whom it names. */
export async function* addFiles(
  { locale, board, lessons }: TabProps,
  files: readonly File[],
  isOnTime: boolean,
): AsyncGenerator<FileOutcome> {
  const [w, inClass] = [markWords[locale], classWords[locale]];
  const people: Person[] = board.rows.peek().filter(({ teacher }) => !teacher);
  const add = async (file: File): Promise<FileOutcome | string> => {
    const read = await readHandInFile(file, lessons, inClass);
    if (typeof read === 'string') return read;
    if ('lesson' in read && read.fault) return `${file.name}: ${inClass[read.fault]}`;
    const [item, labs] =
      'shift' in read
        ? [shiftItem(formatShiftId(read.shift)), labsOfShift(read)]
        : [read.lesson, await labsOfLesson(read)];
    if (labs.length === 0) return fill(w.fileEmpty, { file: file.name });
    const name = cleanName(read.name, personLimits.name) || cleanName(file.name, personLimits.name);
    const addFor = async (person: Person | undefined): Promise<FileOutcome> => {
      const body = { file: cleanName(file.name, 100), item, labs, learner: person?.id, name, isOnTime };
      const { learner } = await board.request<{ learner: string }>('add-file', body);
      if (!person) people.push({ id: learner, name });
      return {
        message: fill(person ? w.fileAdded : w.fileAddedAsNew, { file: file.name, name: person?.name ?? name }),
      };
    };
    const found = people.filter((person) => mayBe(person, name));
    if (found.length < 2) return addFor(found[0]);
    return {
      message: fill(w.whoseFile, { file: file.name }),
      choices: found.map((person) => ({ person, choose: () => addFor(person) })),
    };
  };
  const causeOf = (error: unknown): string =>
    error instanceof SharingError
      ? inClass[error.fault === 'large' ? 'tooLarge' : error.fault]
      : problemText(error, locale);
  for (const file of files) {
    const outcome = await add(file).catch((error: unknown) => `${file.name}: ${causeOf(error)}`);
    yield typeof outcome === 'string' ? { message: outcome } : outcome;
  }
}
