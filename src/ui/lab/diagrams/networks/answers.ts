import { isSentBy } from '../../why/problems.ts';
import type { Scene } from '../diagram.ts';

export interface Answers {
  readonly sent: number;
  /** How many each container answered, by its ID. */
  readonly counts: ReadonlyMap<string, number>;
}

/** Who answered, if the learner's command has sent several requests to one port. */
export function answersOf({ view, request, command }: Scene): Answers | undefined {
  if (!request || !command || request.from === 'browser') return undefined;
  const sent = view.requests.filter((each) => each.port === request.port && isSentBy(each, command));
  const counts = new Map<string, number>();
  for (const { containerId, outcome } of sent)
    if (containerId && outcome === 'answered') counts.set(containerId, (counts.get(containerId) ?? 0) + 1);
  return sent.length > 1 && counts.size > 0 ? { sent: sent.length, counts } : undefined;
}
