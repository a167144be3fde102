import type { AgainQuestion } from '../../../lessons/model/document.ts';

/** The course's own words on the Practice page, by the IDs that tasks have. Code is between backticks. */
export interface PracticeTexts {
  readonly lessons: Readonly<Record<string, LessonTexts>>;
  readonly questions: Readonly<Record<string, AgainQuestion & { readonly lesson: string }>>;
  /** Their titles. */
  readonly challenges: Readonly<Record<string, string>>;
}

interface LessonTexts {
  /** `Lesson 7`. */
  readonly label: string;
  readonly can: string;
  /** Its review task. */
  readonly task?: { readonly title: string; readonly isRepair: boolean };
}

/** The first sentence of a question, which stands for it in the list. */
export const firstSentence = (text: string): string =>
  /^(?:`[^`]*`|[^`])+?(?:[.?!](?=\s|$)|[。？！])/.exec(text)?.[0] ?? text;
