import type { DeploymentDetails } from '../../../../lab/details/stack.ts';
import { fill } from '../../../words/index.ts';
import type { stackDiagramWords } from '../../../words/sections/stack-diagram.ts';
import { listOf } from '../../map/model/brief.ts';
import { code } from '../../map/model/code.ts';
import type { Standing } from './standing.ts';

export type Words = (typeof stackDiagramWords)['en'];

export const keysText = (keys: readonly string[]): string => listOf(keys.map(code), 3);

export function sentenceOf(
  { stack, refused }: DeploymentDetails,
  standings: readonly Standing[],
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
  const changed = [...namesOf('created'), ...namesOf('changed')];
  return changed.length > 0 ? about(says.changed, changed) : about(says.matching);
}
