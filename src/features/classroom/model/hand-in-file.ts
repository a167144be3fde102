import { SharingError } from '../../../sharing/index.ts';
import { cleanName } from '../../../text/clean-name.ts';

/*
 * What learners hand in as a file: a few lines that people can read, and after an empty line the labs in which the steps were
 * solved, one a line (docs/reference/sharing.md). The board replays them.
 */

export interface HandInFile {
  readonly name: string;
  readonly lesson: string;
  /** The revision of the lesson that was solved; absent for the first. */
  readonly revision?: number;
  /** The steps that the learner's page reported as solved. */
  readonly solved: readonly string[];
  /** The labs, as text. */
  readonly labs: readonly string[];
}

export interface ReceivedFile extends HandInFile {
  /** Set if the file cannot be checked: a part of it is missing, or a later release wrote it. */
  readonly fault?: 'damaged' | 'newer';
}

const format = 1;
/** The largest file that is accepted, in bytes: a day of lessons stays far below. */
export const maxFile = 5_000_000;

/** @throws SharingError if the file would be too large for the board */
export function writeHandIn({ name, lesson, revision = 1, solved, labs }: HandInFile): string {
  const head = [
    `Swarmbox hand-in ${format}`,
    `Name: ${cleanName(name)}`,
    `Lesson: ${lesson}`,
    ...(revision > 1 ? [`Revision: ${revision}`] : []),
    `Solved: ${solved.join(' ')}`,
    // Each lab has a checksum, but only this count reveals a file that was cut between two labs.
    `Labs: ${labs.length}`,
  ];
  const text = `${[...head, '', ...labs].join('\n')}\n`;
  if (new TextEncoder().encode(text).length > maxFile) throw new SharingError('large');
  return text;
}

/** Reads a hand-in file; undefined where it is something else. */
export function readHandIn(text: string): ReceivedFile | undefined {
  const [head = '', ...rest] = text
    .replace(/^\ufeff/, '')
    .replaceAll(/\r\n?/g, '\n')
    .split(/\n\s*\n/);
  const field = (name: string): string => new RegExp(`^${name}: *(.*)$`, 'm').exec(head)?.[1]?.trim() ?? '';
  const version = /^Swarmbox hand-in ([1-9]\d*)/.exec(head)?.[1];
  const lesson = field('Lesson');
  if (version === undefined || !/^[a-z\d-]{1,60}$/.test(lesson)) return undefined;
  const solved = field('Solved')
    .split(/\s+/)
    .filter((step) => /^[a-z\d-]{1,60}$/.test(step));
  const labs = rest
    .join('\n')
    .split(/\s+/)
    .filter((line) => line !== '');
  const revision = /^[1-9]\d?$/.test(field('Revision')) ? Number(field('Revision')) : 1;
  const file = { name: cleanName(field('Name')), lesson, ...(revision > 1 && { revision }), solved, labs };
  if (Number(version) > format) return { ...file, fault: 'newer' };
  // Files from before 1.0.0 may have no count. The empty line shows that at least their head is complete.
  const isComplete = field('Labs') === '' ? rest.length > 0 : field('Labs') === String(labs.length);
  return isComplete && (labs.length > 0 || solved.length === 0) ? file : { ...file, fault: 'damaged' };
}
