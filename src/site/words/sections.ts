import * as en from './en.ts';
import * as ko from './ko.ts';

/*
 * Each section of the language files, by language: `classWords[locale].join`. Import sections by name, because the
 * site's build turns each of them into a module of its own (plugin.ts).
 */

export const timelineWords = { en: en.timeline, ko: ko.timeline };
export const denseMapWords = { en: en.denseMap, ko: ko.denseMap };
export const mapLayerWords = { en: en.mapLayers, ko: ko.mapLayers };
export const sharingWords = { en: en.sharing, ko: ko.sharing };
export const classWords = { en: en.classroom, ko: ko.classroom };
export const playgroundWords = { en: en.playground, ko: ko.playground };
export const rehearsalWords = { en: en.rehearsal, ko: ko.rehearsal };
export const composeWords = { en: en.compose, ko: ko.compose };
export const lessonEditorWords = { en: en.lessonEditor, ko: ko.lessonEditor };
export const scormWords = { en: en.scorm, ko: ko.scorm };
export const elementWords = { en: en.element, ko: ko.element };
export const conditionWords = { en: en.conditions, ko: ko.conditions };
export const mistakeWords = { en: en.mistakes, ko: ko.mistakes };

export type ClassWords = typeof en.classroom;
export type PlaygroundWords = typeof en.playground;
export type RehearsalWords = typeof en.rehearsal;
export type LessonEditorWords = typeof en.lessonEditor;
export type ConditionWords = typeof en.conditions;
export type MistakeWords = typeof en.mistakes;
