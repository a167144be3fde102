import { classroom as classroomEn } from './en/classroom.ts';
import { classroom as classroomKo } from './ko/classroom.ts';
import { people as peopleEn } from './en/people.ts';
import { people as peopleKo } from './ko/people.ts';
import { roster as rosterEn } from './en/roster.ts';
import { roster as rosterKo } from './ko/roster.ts';
import { term as termEn } from './en/term.ts';
import { term as termKo } from './ko/term.ts';
import { exam as examEn } from './en/exam.ts';
import { exam as examKo } from './ko/exam.ts';
import { marks as marksEn } from './en/marks.ts';
import { marks as marksKo } from './ko/marks.ts';
import { lti as ltiEn } from './en/lti.ts';
import { lti as ltiKo } from './ko/lti.ts';

export const classWords = { en: classroomEn, ko: classroomKo };
export const peopleWords = { en: peopleEn, ko: peopleKo };
export const rosterWords = { en: rosterEn, ko: rosterKo };

export type PeopleWords = typeof peopleEn;
export const termWords = { en: termEn, ko: termKo };
export const examWords = { en: examEn, ko: examKo };
export const markWords = { en: marksEn, ko: marksKo };
export const ltiWords = { en: ltiEn, ko: ltiKo };

export type ClassWords = typeof classroomEn;
export type MarkWords = typeof marksEn;
