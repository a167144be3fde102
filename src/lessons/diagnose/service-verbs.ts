import type { View } from '../../lab/index.ts';
import { serviceNamed } from '../checks/shared/lookup.ts';

const startVerbs = /^(start|up|resume|unpause)$/;

/**
 * Verbs that people type for services out of habit, and the commands that have this effect. NAME stands for the
 * service.
 */
const lines: readonly (readonly [verbs: RegExp, line: string])[] = [
  [/^(stop|pause|down|kill)$/, 'docker service scale NAME=0'],
  [startVerbs, 'docker service scale NAME=1'],
  [/^(restart|reload|redeploy)$/, 'docker service update --force NAME'],
  [/^(rm|delete|destroy|del)$/, 'docker service rm NAME'],
  [/^(run|new|add|deploy)$/, 'docker service create'],
  [/^(status|show|describe|tasks|top)$/, 'docker service ps NAME'],
];

/** The command, as code, that does what this verb means for a service; undefined for other verbs. */
export function serviceLine(verb: string, service = 'NAME', view?: View): string | undefined {
  // "Starting" a service that already has replicas by scaling it to 1 would stop the others.
  const isStarted = view !== undefined && (serviceNamed(view, service)?.desired ?? 0) > 0;
  const meant = isStarted && startVerbs.test(verb) ? 'status' : verb;
  const line = lines.find(([verbs]) => verbs.test(meant))?.[1];
  return line && `\`${line.replace('NAME', service)}\``;
}
