import type { DocumentNode } from '../../lessons/model/document.ts';
import type { Exercise } from '../../lessons/formats/exercise/index.ts';
import { parseText } from '../../lessons/formats/exercise/markup.ts';
import type { OutputPattern } from '../../lessons/run/own-output.ts';
import type { ShownLine } from '../../lessons/run/shown.ts';
import type { Text } from '../../i18n/text.ts';
import type { Locale } from '../words/index.ts';

/** What an embed shows of a step's text. */
export interface StepText {
  readonly id: string;
  readonly body: readonly DocumentNode[];
  readonly afterwards: readonly DocumentNode[];
}

/** What an embed shows of a `LessonDocument`. */
export interface EmbeddedDocument {
  readonly introduction: readonly DocumentNode[];
  readonly steps: readonly StepText[];
  readonly recap: readonly DocumentNode[];
}

/**
 * A lesson's text with everything that it refers to. For a lesson, it is a file of its own, `texts/LESSON.js`, which a
 * frame loads only if its address has `text=full`.
 */
export interface LessonText {
  readonly documents: Readonly<Record<Locale, EmbeddedDocument>>;
  /** The recorded outputs, by `STEP/NAME`. */
  readonly outputs: Readonly<Record<string, readonly ShownLine[]>>;
  /** How to recognize each of them in a terminal. A draft has none, so that its author sees the samples. */
  readonly patterns?: Readonly<Record<string, OutputPattern>>;
  /** The glossary's definitions of the terms that the text uses, by ID. */
  readonly terms: Readonly<Record<string, Text>>;
}

/** The texts of a JSON exercise's steps. */
export function textOfExercise({ texts }: Exercise): LessonText {
  const documentIn = (locale: Locale): EmbeddedDocument => ({
    introduction: [],
    steps: [...texts].map(([id, text]) => ({ id, body: parseText(text[locale]), afterwards: [] })),
    recap: [],
  });
  return { documents: { ko: documentIn('ko'), en: documentIn('en') }, outputs: {}, terms: {} };
}
