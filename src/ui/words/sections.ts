import * as en from './en/index.ts';
import * as ko from './ko/index.ts';

/*
 * Each section of the strings, by language: `classWords[locale].join`. Import sections by name, because the
 * site's build turns each of them into a module of its own (plugin.ts).
 */

export const commonWords = { en: en.common, ko: ko.common };
export const timelineWords = { en: en.timeline, ko: ko.timeline };
export const whyWords = { en: en.why, ko: ko.why };
export const denseMapWords = { en: en.denseMap, ko: ko.denseMap };
export const swarmDiagramWords = { en: en.swarmDiagram, ko: ko.swarmDiagram };
export const replicasDiagramWords = { en: en.replicasDiagram, ko: ko.replicasDiagram };
export const placementDiagramWords = { en: en.placementDiagram, ko: ko.placementDiagram };
export const managersDiagramWords = { en: en.managersDiagram, ko: ko.managersDiagram };
export const networksDiagramWords = { en: en.networksDiagram, ko: ko.networksDiagram };
export const historyDiagramWords = { en: en.historyDiagram, ko: ko.historyDiagram };
export const routesDiagramWords = { en: en.routesDiagram, ko: ko.routesDiagram };
export const containersDiagramWords = { en: en.containersDiagram, ko: ko.containersDiagram };
export const stackDiagramWords = { en: en.stackDiagram, ko: ko.stackDiagram };
export const architectureDiagramWords = { en: en.architectureDiagram, ko: ko.architectureDiagram };
export const imagesDiagramWords = { en: en.imagesDiagram, ko: ko.imagesDiagram };
export const dataDiagramWords = { en: en.dataDiagram, ko: ko.dataDiagram };
export const sharingWords = { en: en.sharing, ko: ko.sharing };
export const secretWords = { en: en.secrets, ko: ko.secrets };
export const composeWords = { en: en.compose, ko: ko.compose };
export const scormWords = { en: en.scorm, ko: ko.scorm };
export const elementWords = { en: en.element, ko: ko.element };
export const mistakeWords = { en: en.mistakes, ko: ko.mistakes };
export const siteLinkWords = { en: en.siteLinks, ko: ko.siteLinks };
export const menuWords = { en: en.menu, ko: ko.menu };
export const searchWords = { en: en.search, ko: ko.search };
export const homeWords = { en: en.home, ko: ko.home };
export const importErrorWords = { en: en.importErrors, ko: ko.importErrors };
export const answerWords = { en: en.answers, ko: ko.answers };
export const recallWords = { en: en.recall, ko: ko.recall };
export const finishWords = { en: en.finish, ko: ko.finish };
export const projectWords = { en: en.project, ko: ko.project };
export const cheatSheetWords = { en: en.cheatSheet, ko: ko.cheatSheet };
export const challengeWords = { en: en.challenges, ko: ko.challenges };
export const savedWorkWords = { en: en.savedWork, ko: ko.savedWork };
export const deleteLabWords = { en: en.deleteLabs, ko: ko.deleteLabs };
export const offlineWords = { en: en.offline, ko: ko.offline };
export const taskStateWords = { en: en.taskStates, ko: ko.taskStates };
export const emulatedWords = { en: en.emulated, ko: ko.emulated };
export const checkedStepWords = { en: en.checkedSteps, ko: ko.checkedSteps };
export const embedWords = { en: en.embed, ko: ko.embed };
export const notFoundWords = { en: en.notFound, ko: ko.notFound };
export const noticeWords = { en: en.notices, ko: ko.notices };
export const revisionWords = { en: en.revisions, ko: ko.revisions };
export const playerWords = { en: en.player, ko: ko.player };
export const experimentWords = { en: en.experiment, ko: ko.experiment };

export type EmbedWords = typeof en.embed;
