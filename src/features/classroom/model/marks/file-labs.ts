import { markedStep, stepsIn } from '../../../../client/script.ts';
import { fromText } from '../../../../sharing/index.ts';
import type { Section, ShiftHandIn } from '../../../on-call/model/shift/hand-in.ts';
import type { HandInFile } from '../hand-in-file.ts';

/** A lab of a hand-in file, with the step or incident that it's meant to prove. */
export type FileLab = Section & { readonly part: string };

/** The incidents that have ended. A lost section is sent empty, so that it shows as damaged instead of as a zero. */
export const labsOfShift = ({ sections }: ShiftHandIn): FileLab[] =>
  sections
    .map((section, i): FileLab => ({ part: String(i), claim: 'resolved', lab: '', ...section }))
    .filter(({ claim }) => claim !== 'unfinished');

/**
 * Finds the lab for each step that a lesson's file claims: one that has the step's goal, that ends at the step, or that
 * passes through it.
 * @throws SharingError
 */
export async function labsOfLesson({ solved, labs }: HandInFile): Promise<FileLab[]> {
  const scripts = await Promise.all(labs.map(async (lab) => (await fromText(lab)).script.lines));
  return [...new Set(solved)].map((part) => {
    const index = [
      scripts.findIndex((lines) => lines.some(({ input }) => markedStep(input, 'goal') === part)),
      scripts.findIndex((lines) => stepsIn(lines).at(-1) === part),
      scripts.findIndex((lines) => stepsIn(lines).includes(part)),
    ].find((found) => found >= 0);
    return { part, claim: 'resolved', lab: labs.at(index ?? -1) ?? '' };
  });
}
