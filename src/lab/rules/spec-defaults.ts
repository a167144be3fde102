/* The emulator's rules for the defaults in a task's spec, for the code that imports swarms and compares specs. */

export type { ServiceSpec, TaskSpec } from '../../emulator/api/index.ts';
export {
  asStored,
  defaultedFields,
  isRespelled,
  looksAlike,
  spelledLike,
  updateDefaults,
  withDefaults,
  withoutDefaults,
  type DefaultedField,
} from '../../emulator/swarm/defaults.ts';
export { same } from '../../emulator/swarm/same.ts';
