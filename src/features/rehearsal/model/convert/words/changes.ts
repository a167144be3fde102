import { dataWords } from './data.ts';
import { lifecycleWords } from './lifecycle.ts';
import { networkWords } from './network.ts';
import { projectWords } from './project.ts';

/** Every kind of change: what it is, why it's made, and the step of a lesson that teaches it. */
export const changeWords = { ...projectWords, ...lifecycleWords, ...networkWords, ...dataWords };

export type ChangeKind = keyof typeof changeWords;
