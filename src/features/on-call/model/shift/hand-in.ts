import { markedEncoding } from '../../../../text/text-file.ts';
import type { AttemptOutcome } from './attempt.ts';
import { formatShiftId, parseShiftId, shiftLengths, type ShiftId } from './id.ts';

/*
 * The hand-in file of a shift (docs/reference/incidents.md). Each incident is a section that names its shift and position and has a checksum
 * of its own, so damage to one part of the file never costs another.
 */

const format = 1;
/** The largest file that is read, in bytes. The longest shift with the largest labs fits, even in UTF-16. */
export const maxShiftFile = 15_000_000;
/** The most sections that are read. */
const maxSections = 4 * shiftLengths.max;

/** One incident in a file. */
export interface Section {
  /** What the file claims. `tooLarge`: the attempt ended, but its lab exceeded the limits of shared labs. */
  readonly claim: AttemptOutcome | 'unfinished' | 'tooLarge';
  /** The lab, as written by `toText`; empty if the claim needs none. */
  readonly lab: string;
}

export interface ShiftHandIn {
  /** Empty if the file has none. */
  readonly name: string;
  readonly shift: ShiftId;
  /** One item for each incident of the shift; undefined where the file has no readable heading for it. */
  readonly sections: readonly (Section | undefined)[];
}

const claimWords: Readonly<Record<Section['claim'], string>> = {
  resolved: 'resolved',
  gaveUp: 'given up',
  unfinished: 'not finished',
  tooLarge: 'too large to save',
};

export function writeShiftHandIn({ name, shift, sections }: ShiftHandIn): string {
  const id = formatShiftId(shift);
  const parts = Array.from({ length: shift.length }, (_, i) => {
    const { claim, lab } = sections[i] ?? { claim: 'unfinished', lab: '' };
    return `Incident ${i + 1} of shift ${id}: ${claimWords[claim]}\n${lab}`.trimEnd();
  });
  const head = `Swarmbox shift ${format}\nName: ${name.replaceAll(/\s+/g, ' ').trim()}\nShift: ${id}`;
  return `${[head, ...parts].join('\n\n')}\n`;
}

/**
 * Reads a file in UTF-8 or UTF-16. Unlike `textOfFile`, this accepts invalid bytes, which may be damage to one section or a name
 * in some other encoding. The rest of the file is ASCII.
 */
export function readShiftFile(bytes: Uint8Array): ReturnType<typeof readShiftHandIn> {
  return readShiftHandIn(new TextDecoder(markedEncoding(bytes) ?? 'utf-8').decode(bytes));
}

/** A heading is still found if the line break before it was lost, but not inside the learner's name. */
const heading =
  /Incident(?<!^Name:.{0,200}) (\d) of shift ([\da-z-]{1,30}): (resolved|given up|not finished|too large to save)/gm;

/**
 * Reads whatever is intact in a file. Returns `newer` if a later release wrote it, `damaged` if it no longer names its shift, and
 * undefined if it's some other kind of file.
 */
function readShiftHandIn(file: string): ShiftHandIn | 'newer' | 'damaged' | undefined {
  const text = file.replaceAll(/\r\n?/g, '\n');
  const headings: RegExpExecArray[] = [];
  for (const match of text.matchAll(heading)) if (headings.push(match) === maxSections) break;
  const head = text.slice(0, Math.min(headings[0]?.index ?? Infinity, 10_000));
  const version = /Swarmbox shift (\d{1,4})\b/.exec(head)?.[1];
  if (version === undefined && headings.length === 0) return undefined;
  if (Number(version) > format) return 'newer';

  const field = (name: string): string => new RegExp(`^${name}:(.{0,200})`, 'm').exec(head)?.[1]?.trim() ?? '';
  const ids = [...headings.map(([, , id]) => id!), field('Shift')].map(parseShiftId);
  const shift = mostCommon(ids.filter((id) => typeof id === 'object'));
  if (!shift) return ids.includes('newer') ? 'newer' : 'damaged';

  const sections = Array.from({ length: shift.length }, (_, i): Section | undefined => {
    const n = headings.findIndex(([, position, id]) => Number(position) === i + 1 && id === formatShiftId(shift));
    const match = headings[n];
    if (!match) return undefined;
    const claim = (Object.keys(claimWords) as Section['claim'][]).find((key) => claimWords[key] === match[3])!;
    if (claim === 'unfinished' || claim === 'tooLarge') return { claim, lab: '' };
    return { claim, lab: labIn(text.slice(match.index + match[0].length, headings[n + 1]?.index)) };
  });
  return { name: field('Name'), shift, sections };
}

/**
 * The lab at the start of a section's text, which a mail program may have wrapped. It ends at the first line that can't be part
 * of it, such as an empty one or the next heading with a damaged word.
 */
function labIn(text: string): string {
  const lines = text.trimStart().split('\n', 100_000);
  const end = lines.findIndex((line) => !/^[\w-]+$/.test(line.trim()));
  return lines
    .slice(0, end < 0 ? undefined : end)
    .map((line) => line.trim())
    .join('');
}

/** The shift that most parts of a file name. Damage can turn one ID into another valid one. */
function mostCommon(ids: readonly ShiftId[]): ShiftId | undefined {
  const names = ids.map(formatShiftId);
  const counts = names.map((name) => names.filter((other) => other === name).length);
  return ids[counts.indexOf(Math.max(...counts))];
}
