export { rehearse } from './rehearse.ts';
export { stackName } from './stack-name.ts';
export { besideOf, type Beside } from './supply/index.ts';
export { failsOn } from './verdict.ts';
export type { TrialThreads } from './trials/runner.ts';
export { runTrial, type Trial, type TrialResult } from './trials/trial.ts';
export type * from './types.ts';
