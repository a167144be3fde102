/*
 * The strings of the interface in English, one file for each section. ../ko has the same sections and keys.
 *
 * `{name}` stands for a value, and `{n|task|tasks}` for the singular or plural that fits the number n. `{name|이/가}`
 * is a value followed by the Korean particle that fits it.
 */

export * from './answers.ts';
export * from './challenges.ts';
export * from './cheat-sheet.ts';
export * from './checked-steps.ts';
export * from './common.ts';
export * from './compose.ts';
export * from './dense-map.ts';
export * from './element.ts';
export * from './embed.ts';
export * from './emulated.ts';
export * from './finish.ts';
export * from './home.ts';
export * from './import-errors.ts';
export * from './menu.ts';
export * from '../../../validation/words/en.ts';
export * from './not-found.ts';
export * from './notices.ts';
export * from './offline.ts';
export * from './pointing.ts';
export * from './project.ts';
export * from './recall.ts';
export * from './revisions.ts';
export * from './saved-work.ts';
export * from './scorm.ts';
export * from './search.ts';
export * from './delete-labs.ts';
export * from './secrets.ts';
export * from './sharing.ts';
export * from './site-links.ts';
export * from './task-states.ts';
export * from './timeline.ts';
export * from './why.ts';
export * from './diagrams/stack.ts';
export * from './diagrams/architecture.ts';
export * from './diagrams/swarm.ts';
export * from './diagrams/replicas.ts';
export * from './diagrams/placement.ts';
export * from './diagrams/history.ts';
export * from './diagrams/managers.ts';
export * from './diagrams/networks.ts';
export * from './diagrams/routes.ts';
export * from './diagrams/containers.ts';
export * from './diagrams/data.ts';
export * from './diagrams/images.ts';
export * from './player.ts';
export * from './experiment.ts';
