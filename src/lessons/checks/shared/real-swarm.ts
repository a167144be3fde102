import type { Compared } from '../predicate.ts';

/* Pieces of the shell commands that test a check on a real swarm. Changing one makes the lessons' recordings stale. */

const testOperators = { '=': '-eq', '!=': '-ne', '<': '-lt', '<=': '-le', '>': '-gt', '>=': '-ge' };

/** Compares the number of lines that match a pattern. */
export const countLines = (command: string, pattern: string, [operator, n]: Compared): string =>
  `[ $(${command} | grep -cE '${pattern}') ${testOperators[operator]} ${n} ]`;

export const hasLine = (command: string, pattern: string): string => `${command} | grep -qE '${pattern}'`;
export const lacksLine = (command: string, pattern: string): string => countLines(command, pattern, ['=', 0]);

export const listNodes = (format: string): string => `docker node ls --format '${format}'`;
export const listServices = (format: string): string => `docker service ls --format '${format}'`;
export const inspectService = (service: string, format: string): string =>
  `docker service inspect -f '${format}' ${service}`;
export const listTasks = (service: string, format = '{{.CurrentState}}'): string =>
  `docker service ps --no-trunc -f desired-state=running --format '${format}' ${service}`;
export const hostInfo = (host: string, format: string): string => `ssh ${host} "docker info -f '${format}'"`;

export const countRunning = (service: string, wanted: Compared): string =>
  countLines(listTasks(service), '^Running', wanted);

export const notUpdating = (service: string): string =>
  lacksLine(inspectService(service, '{{json .UpdateStatus}}'), '"(updating|rollback_started)"');

/** Counts tasks rather than reading `docker service ls`, which includes those of nodes that are down. */
export function hasConverged(service: string, replicas?: number): string {
  const enough = replicas === undefined ? 'n > 0' : `n == ${replicas}`;
  return `${listTasks(service)} | awk '/^Running/ { n++ } END { exit !(n == NR && ${enough}) }' && ${notUpdating(service)}`;
}
