import { agenda as agendaEn } from './en/agenda.ts';
import { agenda as agendaKo } from './ko/agenda.ts';
import { plans as plansEn } from './en/plans.ts';
import { plans as plansKo } from './ko/plans.ts';

export const agendaWords = { en: agendaEn, ko: agendaKo };
export const planWords = { en: plansEn, ko: plansKo };
