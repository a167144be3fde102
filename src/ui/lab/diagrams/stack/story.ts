import type { DeploymentDetails } from '../../../../lab/details/stack.ts';
import { kindOf } from '../../../../shell/command-kind.ts';
import { fill } from '../../../words/index.ts';
import type { stackDiagramWords } from '../../../words/sections/stack-diagram.ts';
import { listOf } from '../../map/model/brief.ts';
import { code } from '../../map/model/code.ts';
import type { Scene } from '../diagram.ts';
import type { Standing } from './standing.ts';

export type Words = (typeof stackDiagramWords)['en'];

export const keysText = (keys: readonly string[]): string => listOf(keys.map(code), 3);

export function sentenceOf(
  { stack, refused, at = 0 }: DeploymentDetails,
  standings: readonly Standing[],
  { history, since = Infinity }: Scene,
  { says }: Words,
): string {
  const namesOf = (kind: Standing['is']): string[] =>
    standings.flatMap(({ is, name }) => (is === kind ? code(name) : []));
  const about = (text: string, names: readonly string[] = []): string =>
    fill(text, { stack: code(stack), names: listOf(names, 2) });
  if (refused.length > 0) return fill(says.refused, { keys: keysText(refused) });
  if (standings.every(({ is }) => is === 'removed')) return about(says.removed);
  for (const kind of ['drifted', 'unlisted'] as const)
    if (namesOf(kind).length > 0) return about(says[kind], namesOf(kind));
  if (standings.every(({ is }) => is === 'created')) return about(says.created);
  const pruned = history.tasks.flatMap(({ task: { serviceName }, until = Infinity }) =>
    serviceName.startsWith(`${stack}_`) && until >= at && standings.every(({ name }) => name !== serviceName)
      ? code(serviceName)
      : [],
  );
  const isPruning = history.commands
    .findLast(({ text }) => kindOf(text) === 'docker stack deploy')
    ?.text.includes('--prune');
  if (isPruning && pruned.length > 0 && at >= since) return about(says.pruned, [...new Set(pruned)]);
  const byHand = history.commands.filter(
    (each) => each.at >= since && each.at < at && /^docker service (scale|update)$/.test(kindOf(each.text)),
  );
  const reset = standings.filter(({ is, name }) => is === 'changed' && byHand.some(({ text }) => text.includes(name)));
  if (reset.length > 0)
    return about(
      says.reset,
      reset.map(({ name }) => code(name)),
    );
  const changed = [...namesOf('created'), ...namesOf('changed')];
  const keys = standings.flatMap(({ is, entry }) => (is === 'changed' ? entry!.changes.map(({ key }) => key) : []));
  if (changed.length === 1 && keys.length > 0)
    return fill(says.changedKeys, { name: changed[0]!, keys: listOf(keys.map(code), 1) });
  return changed.length > 0 ? about(says.changed, changed) : about(says.matching);
}
