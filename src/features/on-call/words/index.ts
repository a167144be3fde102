import { incidentPoster as incidentPosterEn } from './en/incident-poster.ts';
import { incidentPoster as incidentPosterKo } from './ko/incident-poster.ts';
import { incidentDebrief as incidentDebriefEn } from './en/incident-debrief.ts';
import { incidentDebrief as incidentDebriefKo } from './ko/incident-debrief.ts';
import { incident as incidentEn } from './en/incident.ts';
import { incident as incidentKo } from './ko/incident.ts';
import { onCallStart as onCallStartEn } from './en/on-call-start.ts';
import { onCallStart as onCallStartKo } from './ko/on-call-start.ts';
import { shift as shiftEn, classShift as classShiftEn } from './en/shift.ts';
import { shift as shiftKo, classShift as classShiftKo } from './ko/shift.ts';

export const incidentPosterWords = { en: incidentPosterEn, ko: incidentPosterKo };
export const incidentDebriefWords = { en: incidentDebriefEn, ko: incidentDebriefKo };
export const incidentWords = { en: incidentEn, ko: incidentKo };
export const onCallStartWords = { en: onCallStartEn, ko: onCallStartKo };
export const shiftWords = { en: shiftEn, ko: shiftKo };
export const classShiftWords = { en: classShiftEn, ko: classShiftKo };
