import { classroom as classroomEn } from './en/classroom.ts';
import { classroom as classroomKo } from './ko/classroom.ts';

export const classWords = { en: classroomEn, ko: classroomKo };

export type ClassWords = typeof classroomEn;
