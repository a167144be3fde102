/*
 * The strings of the interface in English, one file for each section. ../ko has the same sections and keys.
 *
 * `{name}` stands for a value, and `{n|task|tasks}` for the singular or plural that fits the number n. In the section
 * `conditions`, `{name|이/가}` is a value followed by the Korean particle that fits it.
 */

export * from '../../../features/plans/words/en/agenda.ts';
export * from './answers.ts';
export * from './challenges.ts';
export * from './cheat-sheet.ts';
export * from './checked-steps.ts';
export * from '../../../features/classroom/words/en/classroom.ts';
export * from './common.ts';
export * from './compose.ts';
export * from './conditions.ts';
export * from './dense-map.ts';
export * from './element.ts';
export * from './embed.ts';
export * from './emulated.ts';
export * from './home.ts';
export * from '../../../features/on-call/words/en/incident-review.ts';
export * from '../../../features/on-call/words/en/incident-poster.ts';
export * from '../../../features/on-call/words/en/incident.ts';
export * from '../../../features/workshop/words/en/lesson-editor.ts';
export * from './map-layers.ts';
export * from './menu.ts';
export * from './mistakes.ts';
export * from './not-found.ts';
export * from './offline.ts';
export * from '../../../features/on-call/words/en/on-call-start.ts';
export * from '../../../features/plans/words/en/plans.ts';
export * from '../../../features/playground/words/en/playground.ts';
export * from './recall.ts';
export * from '../../../features/rehearsal/words/en/rehearsal.ts';
export * from '../../../features/review/words/en/review.ts';
export * from './revisions.ts';
export * from './saved-work.ts';
export * from './scorm.ts';
export * from './search.ts';
export * from './sharing.ts';
export * from '../../../features/on-call/words/en/shift.ts';
export * from './site-links.ts';
export * from './task-states.ts';
export * from './timeline.ts';
export * from '../../../features/workshop/words/en/workshop.ts';
