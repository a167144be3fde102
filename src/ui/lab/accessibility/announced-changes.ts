import type { View } from '../../../lab/index.ts';
import { fill, type Messages } from '../../words/index.ts';
import { hostRows, withoutLeader } from '../map/model/hosts.ts';
import { taskRows, type TaskRow } from '../map/model/tasks.ts';

/* The changes between two views as sentences for a screen reader, with the states that the map shows. */

export function changesBetween(before: View, after: View, t: Messages): string[] {
  const words = t.said;
  const said: string[] = [];
  const had = countsOf(before, t);
  const has = countsOf(after, t);
  for (const [id, { name, have, want }] of has) {
    const then = had.get(id);
    if (then?.have !== have || then.want !== want) said.push(fill(words.service, { name, have, want }));
  }
  for (const [id, { name }] of had) if (!has.has(id)) said.push(fill(words.gone, { name }));
  if (withoutLeader(after) && before.swarm?.leader !== undefined) said.push(t.noLeader);
  const then = new Map(hostRows(before, t).map((row) => [row.name, row]));
  for (const { name, node, status, manager, apart } of hostRows(after, t)) {
    const old = then.get(name);
    if (!status) continue;
    if (before.swarm && !old?.node && node && !apart) said.push(fill(words.joined, { host: name }));
    else if (old?.status && old.status.word !== status.word)
      said.push(fill(words.node, { host: name, state: status.word }));
    if (manager?.glyph === 'leader' && old?.manager && old.manager.glyph !== 'leader')
      said.push(fill(words.node, { host: name, state: manager.word }));
  }
  const states = new Map(taskRows(before, t).map((row) => [row.id, row.glyph]));
  for (const { id, name, glyph } of taskRows(after, t))
    if (states.has(id) && states.get(id) !== glyph && (glyph === 'failed' || glyph === 'rejected'))
      said.push(fill(words.failed, { name }));
  return said;
}

/** How many tasks of each service run, and how many should. */
function countsOf(view: View, t: Messages): Map<string, { name: string; have: number; want: number }> {
  const rows = taskRows(view, t);
  const runs = (id: string, { serviceId, glyph }: TaskRow): boolean => serviceId === id && glyph === 'running';
  return new Map(
    Object.values(view.swarm?.services ?? {}).map(({ id, name, desired }) => [
      id,
      { name, have: rows.filter((row) => runs(id, row)).length, want: desired },
    ]),
  );
}
