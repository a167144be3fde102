import { classroom } from '../../features/classroom/words/en/classroom.ts';
import { marks } from '../../features/classroom/words/en/marks.ts';
import { people } from '../../features/classroom/words/en/people.ts';
import { roster } from '../../features/classroom/words/en/roster.ts';
import { term } from '../../features/classroom/words/en/term.ts';
import { agenda } from '../../features/plans/words/en/agenda.ts';
import { plans } from '../../features/plans/words/en/plans.ts';
import { playground } from '../../features/playground/words/en/playground.ts';
import { rehearsal } from '../../features/rehearsal/words/en/rehearsal.ts';
import { review } from '../../features/review/words/en/review.ts';
import type { Text } from '../../i18n/text.ts';
import { allSentences } from '../../lessons/checks/catalog.ts';
import type { WordTree } from '../../ui/words/current-translation.ts';
import * as en from '../../ui/words/en/index.ts';

/* The English strings that a course can translate. Their keys are in authors' files, so don't rename them. */

const { honest, all, begin, resume, far, afterAll, noScript, course, done, begun, minutes, tools } = en.home;
const { beginProject, resumeProject, farProjects, optional, here } = en.home;

/**
 * The sections that the pages of another author's course show, those of a lesson's page first. Each is named after its
 * export, without `Words`.
 */
export const englishSections: Readonly<Record<string, WordTree>> = {
  common: en.common,
  notice: en.notices,
  finish: en.finish,
  recall: en.recall,
  cheatSheet: en.cheatSheet,
  challenge: en.challenges,
  project: en.project,
  player: en.player,
  experiment: en.experiment,
  revision: en.revisions,
  // The rest is only on our own front page.
  home: {
    honest,
    all,
    begin,
    resume,
    far,
    afterAll,
    noScript,
    course,
    done,
    begun,
    minutes,
    tools,
    beginProject,
    resumeProject,
    farProjects,
    optional,
    here,
  },
  siteLink: en.siteLinks,
  menu: en.menu,
  search: en.search,
  notFound: en.notFound,
  offline: en.offline,
  savedWork: en.savedWork,
  sharing: en.sharing,
  importError: en.importErrors,
  timeline: en.timeline,
  why: en.why,
  denseMap: en.denseMap,
  pointing: en.pointing,
  containersDiagram: en.containersDiagram,
  swarmDiagram: en.swarmDiagram,
  replicasDiagram: en.replicasDiagram,
  placementDiagram: en.placementDiagram,
  managersDiagram: en.managersDiagram,
  networksDiagram: en.networksDiagram,
  historyDiagram: en.historyDiagram,
  routesDiagram: en.routesDiagram,
  dataDiagram: en.dataDiagram,
  imagesDiagram: en.imagesDiagram,
  stackDiagram: en.stackDiagram,
  architectureDiagram: en.architectureDiagram,
  taskState: en.taskStates,
  compose: en.compose,
  emulated: en.emulated,
  review,
  playground,
  rehearsal,
  class: classroom,
  mark: marks,
  people,
  roster,
  term,
  mistake: en.mistakes,
  plan: plans,
  agenda,
};

const inEnglish = (table: Readonly<Record<string, Text>>): WordTree =>
  Object.fromEntries(Object.entries(table).map(([key, text]) => [key, text.en]));

/** The checks' goals, and what they say while they don't hold. */
export const englishChecks = {
  condition: inEnglish(allSentences('goals')),
  check: { messages: inEnglish(allSentences('messages')), terms: inEnglish(allSentences('terms')) },
};

const { common, ...others } = englishSections;

/** All strings, as `interface.LANGUAGE.yaml` has them. */
export const englishStrings: WordTree = { common: common!, ...englishChecks, ...others };
