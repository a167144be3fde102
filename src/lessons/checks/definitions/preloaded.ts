/* The checks that every lesson's page loads before its prompt. Those that few lessons use are only in `index.ts`. */

export * from './availability.ts';
export {
  addedIn,
  ask,
  both,
  confirmed,
  lasting,
  never,
  once,
  promisedIn,
  quiet,
  seen,
  taughtIn,
  worded,
} from './combinations.ts';
export { afterDrill, survives } from './drills.ts';
export * from './files.ts';
export * from './health.ts';
export * from './hosts.ts';
export * from './jobs.ts';
export * from './mounts.ts';
export * from './networks.ts';
export * from './nodes.ts';
export * from './placement.ts';
export * from './ports.ts';
export * from './printed.ts';
export * from './repositories.ts';
export * from './requests.ts';
export * from './services.ts';
export * from './settings.ts';
export * from './stacks.ts';
export * from './swarm.ts';
export * from './tasks.ts';
export * from './updates.ts';
export * from './volumes.ts';
