export * from './control.ts';
export type * from './copied.ts';
export * from './executor.ts';
export * from './member.ts';
export * from './objects.ts';
export { createMember } from './node/node.ts';
export { isOutdated, outdatedCheck } from './orchestrator/task.ts';
export type { Backup } from './node/disk.ts';
