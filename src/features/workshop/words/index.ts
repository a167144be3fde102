import { lessonEditor as lessonEditorEn } from './en/lesson-editor.ts';
import { lessonEditor as lessonEditorKo } from './ko/lesson-editor.ts';
import { workshop as workshopEn } from './en/workshop.ts';
import { workshop as workshopKo } from './ko/workshop.ts';

export const lessonEditorWords = { en: lessonEditorEn, ko: lessonEditorKo };
export const workshopWords = { en: workshopEn, ko: workshopKo };

export type LessonEditorWords = typeof lessonEditorEn;
export type WorkshopWords = typeof workshopEn;
