import type { CheckCall } from '../../../src/lessons/checks/call.ts';
import type { Compared } from '../../../src/lessons/checks/predicate.ts';
import { countLines, listNodes } from '../../../src/lessons/checks/shared/real-swarm.ts';
import { fullBuilder } from '../../../src/lessons/formats/full-builder.ts';
import { quoted } from '../../../src/shell/shell-word.ts';

/** A command that succeeds while a check holds. Without a host, it runs on a manager. */
export interface Condition {
  readonly line: string;
  readonly host?: string;
}

/** Every node that the managers believe to be there answers. */
const noneUnnoticed = `${listNodes('{{.Hostname}} {{.Status}} {{.ManagerStatus}}')} | awk '/Ready|Reachable|Leader/ { print $1 }' | xargs -n 1 ping -c 1 -W 1`;

/**
 * A result has to be exact, so this adds what a lesson's `onRealSwarm` leaves out.
 * @throws Error for a check that no command tests exactly
 */
export function conditionOf(call: CheckCall): Condition {
  if (call.kind === 'confirmed') return { line: `${conditionOf(call.args[0] as CheckCall).line} && ${noneUnnoticed}` };
  if (call.kind === 'run') {
    const [line, { host, prints, exit }] = call.args as [string, { host: string; prints?: string; exit?: number }];
    if (prints !== undefined && exit === undefined) return { host, line: `(${line}) 2>&1 | grep -F ${quoted(prints)}` };
  }
  if (call.kind === 'tasks.containers') {
    const [service, wanted, { node }] = call.args as [string, Compared, { node: string }];
    return { host: node, line: countLines("docker ps --format '{{.Names}}'", `^${service}[.]`, wanted) };
  }
  const { name, onRealSwarm } = fullBuilder().check(call);
  if (!onRealSwarm || onRealSwarm.isPartial || onRealSwarm.lasting)
    throw new Error(`No command tests ${name}. Add one to tests/conformance/experiments/conditions.ts.`);
  return { line: onRealSwarm.command };
}
