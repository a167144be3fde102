export { cureOf } from './cures.ts';
export { rehearse } from './rehearse.ts';
export { scriptOf } from './script-of.ts';
export { stackName } from './stack-name.ts';
export { besideOf, type Beside } from './supply/index.ts';
export { failsOn } from './verdict.ts';
export type * from './types.ts';
