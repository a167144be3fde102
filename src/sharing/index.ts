export { maxLines } from './line-bytes.ts';
export { linesFromText, linesToText } from './lines.ts';
export { maxPosterTasks, type Poster } from './poster.ts';
export type { SharedLab } from './script-bytes.ts';
export { fromText, toText } from './shared-lab.ts';
export type { SharedTest } from './shared-test.ts';
export { isStackName, maxStackBytes, stackFragment, stackIn, type LinkedStack } from './stack-link.ts';
export { SharingError, type SharingFault } from './sharing-error.ts';
