import { isSentBy } from '../../why/problems.ts';
import type { Scene } from '../diagram.ts';

export interface Answers {
  readonly sent: number;
  /** How many each container answered, by its ID. */
  readonly counts: ReadonlyMap<string, number>;
  /** How each container's answer began, if they differ in more than a container's own ID. */
  readonly openings: ReadonlyMap<string, string> | undefined;
}

const longestOpening = 15;

/** Who answered, if the learner's command has sent several requests to one port. */
export function answersOf({ view, request, command }: Scene): Answers | undefined {
  if (!request || !command || request.from === 'browser') return undefined;
  const sent = view.requests.filter((each) => each.port === request.port && isSentBy(each, command));
  const counts = new Map<string, number>();
  const openings = new Map<string, string>();
  for (const { containerId, outcome, answer = '' } of sent) {
    if (!containerId || outcome !== 'answered') continue;
    counts.set(containerId, (counts.get(containerId) ?? 0) + 1);
    if (!answer.includes(containerId.slice(0, 12)))
      openings.set(containerId, answer.length > longestOpening ? `${answer.slice(0, longestOpening)}…` : answer);
  }
  const areDifferent = new Set(openings.values()).size > 1;
  return sent.length > 1 && counts.size > 0
    ? { sent: sent.length, counts, openings: areDifferent ? openings : undefined }
    : undefined;
}
