import type { HostRow } from '../model/hosts.ts';
import type { TaskRow } from '../model/tasks.ts';

/** States of a present task in which it does not do its work, and will not by itself. */
const bad: ReadonlySet<string> = new Set(['failed', 'rejected', 'orphaned', 'down']);

/** The tasks that fail, or that replace one which has failed and do not run yet, by ID. */
export function failingTasks(hosts: readonly HostRow[]): ReadonlySet<string> {
  const all = hosts.flatMap(({ tasks }) => tasks);
  const failed = new Set(all.flatMap(({ look, name, task }) => (look === 'past' && task?.error ? name : [])));
  const fails = ({ look, glyph, name }: TaskRow): boolean =>
    look !== 'past' && (bad.has(glyph) || (glyph !== 'running' && failed.has(name)));
  return new Set(all.filter(fails).map(({ id }) => id));
}

/** Whether a host itself needs attention: it is down or off. A drained one is as somebody wanted it. */
export const isTroubled = ({ status, trouble }: HostRow): boolean => status?.glyph === 'down' || trouble !== undefined;
