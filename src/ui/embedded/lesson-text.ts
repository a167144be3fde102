import type { Exercise } from '../../lessons/formats/exercise/index.ts';
import { parseText } from '../../lessons/formats/exercise/markup.ts';
import type { ShownDocument } from '../lesson/text/LessonText.tsx';
import type { References } from '../lesson/text/scope.ts';
import type { Locale } from '../words/index.ts';

/**
 * A lesson's text with everything that it refers to. For a lesson, it is a file of its own, `texts/LESSON.js`, which a
 * frame loads only if its address has `text=full`.
 */
export interface LessonText extends References {
  readonly documents: Readonly<Record<Locale, ShownDocument>>;
  /** What a package has to contain for the lesson's experiments, besides their frames. */
  readonly experimentFiles?: readonly string[];
}

/** The texts of a JSON exercise's steps. */
export function textOfExercise({ texts }: Exercise): LessonText {
  const documentIn = (locale: Locale): ShownDocument => ({
    introduction: [],
    steps: [...texts].map(([id, text]) => ({ id, body: parseText(text[locale]), afterwards: [] })),
    recap: [],
  });
  return { documents: { ko: documentIn('ko'), en: documentIn('en') }, outputs: {}, terms: {} };
}
