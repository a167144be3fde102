import type { Locale } from '../words/index.ts';
import type { EmbedWords } from '../words/sections/embed.ts';

/** The words that the frame's script needs. The script itself is the same for all languages, and small without any. */
export const frameWords = [
  'loading',
  'cost',
  'recorded',
  'continues',
  'windowNotKept',
  'solvedBefore',
  'resume',
  'noStep',
  'notLoaded',
  'damagedExercise',
  'mistakes',
] as const satisfies readonly (keyof EmbedWords)[];

/** The data that a frame's page passes to its script: JSON in the element `frame`. */
export interface FramePage {
  locale: Locale;
  /** The path of the lesson's or challenge's page, from the site's root. */
  page?: string;
  /** The path of the troubleshooting guide, in the frame of a challenge whose course has one. */
  guide?: string;
  /** When to load the lesson's text. A step without checks has nothing else to show. Absent for all but lessons. */
  text?: 'always' | 'if asked';
  words: FrameWords;
  /** The words for the facts about an exercise. Only where the frame shows no lesson. */
  facts?: Pick<EmbedWords, 'hosts' | 'steps' | 'minutes'>;
  /** The page's folder: the ID of a lesson or challenge, or `incidentFolder`. Absent where the frame shows an exercise of the embedding page. */
  lesson: string | undefined;
  /** The names of all lessons and challenges, to suggest one in place of a wrong name. Only where the frame shows no lesson. */
  lessons?: readonly string[];
  /** Those that a copy of the files was made without. */
  omitted?: readonly string[];
  files: FrameFiles;
}

export type FrameWords = Readonly<Record<(typeof frameWords)[number], string>>;

/**
 * The files that the button loads. They are known once all scripts are built: until then, `filesMark` is in their
 * place.
 */
export interface FrameFiles {
  /** A hash of all files, so that the scripts of two releases are never mixed. */
  version: string;
  /** The path of the site's worker, from the site's root; empty where there is none, as during development. */
  worker: string;
  /** The KB that the button loads: with the site's worker, and with the whole emulator in one file. */
  sizes: readonly [own: number, whole: number];
  /** The KB that an incident adds to either. */
  incidentSize: number;
}

/** The folder of the frame for incidents, and of the site's page for them. No lesson can have this name. */
export const incidentFolder = 'on-call';

export const framePageId = 'frame';
/** The element in an incident's frame that has the titles of the lessons as JSON, by their IDs. */
export const lessonTitlesId = 'lesson-titles';
export const filesMark = '(files)';
