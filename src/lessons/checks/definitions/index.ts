/* Every check. A new one in any of these files needs no entry here, or anywhere else. */

export * from './archives.ts';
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
export * from './databases.ts';
export { afterDrill, survives } from './drills.ts';
export * from './files.ts';
export * from './health.ts';
export * from './hosts.ts';
export * from './jobs.ts';
export * from './leaks.ts';
export * from './mounts.ts';
export * from './networks.ts';
export * from './nodes.ts';
export * from './placement.ts';
export * from './ports.ts';
export * from './printed.ts';
export * from './proxies.ts';
export * from './repositories.ts';
export * from './requests.ts';
export * from './services.ts';
export * from './settings.ts';
export * from './stacks.ts';
export * from './swarm.ts';
export * from './tasks.ts';
export * from './updates.ts';
export * from './upgrades.ts';
export * from './volumes.ts';
