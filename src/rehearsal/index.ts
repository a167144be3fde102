export { rehearse } from './rehearse.ts';
export { scriptOf } from './script-of.ts';
export { stackName } from './stack-name.ts';
export { combinedSuggestion, combinedSuggestion as cureOf } from './suggestions.ts';
export { besideOf, type Beside } from './supply/index.ts';
export { failsOn } from './verdict.ts';
export type * from './types.ts';
