export * from './model/actions.ts';
export type { LessonLogic } from './formats/data.ts';
export { diagnose, tellsCause, tipMessages } from './diagnose/diagnose.ts';
export * from './diagnose/diagnosis.ts';
export * from './model/hints.ts';
export * from './model/map-actions.ts';
export * from '../i18n/particles.ts';
export * from './model/places.ts';
export { ask, both, confirmed, lasting, never, seen } from './checks/definitions/combinations.ts';
export type { Comparison, Judge, Judgement, Moment, Predicate } from './checks/predicate.ts';
export {
  configText,
  faultTolerance,
  mountsOf,
  rollbackChange,
  serviceNamed,
  sharedNetwork,
  slotsOn,
  type MountKind,
} from './checks/shared/lookup.ts';
export * from './model/progress.ts';
export type { Question } from './model/question.ts';
export * from './run/run-walkthrough.ts';
export * from './model/schema.ts';
export type { ShownLine } from './run/shown.ts';
export * from './model/starts.ts';
export * from '../i18n/text.ts';
export * from './run/tracker.ts';
export { validateLesson } from './model/validate.ts';
export * from './run/waiting.ts';
export * from './run/walkthrough.ts';
