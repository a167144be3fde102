import type { Journey } from '../../../lab/journeys/journey.ts';
import { isSentBy } from '../why/problems.ts';
import type { Subject } from '../why/subjects.ts';
import { requestSubject, type Scene } from './diagram.ts';

const hasFailed = ({ stop, status = 0 }: Journey): boolean => stop !== undefined || status >= 400;

/**
 * The journey of the request that the subject names. Otherwise, the latest that the learner has caused with their last
 * command, or from the browser pane since. Of a command's journeys, a failed one comes first.
 */
export function ownJourney(journeys: readonly Journey[], { subject, request, command }: Scene): Journey | undefined {
  if (request && requestSubject(request.id) === subject)
    return journeys.find(({ requestId }) => requestId === request.id);
  const own = journeys.filter((journey) =>
    journey.origin === 'browser' ? journey.began >= (command?.at ?? 0) : isSentBy(journey, command),
  );
  const last = own.at(-1);
  return last?.origin === 'browser' ? last : (own.findLast(hasFailed) ?? last);
}

/** Why? can explain the journeys that the view lists as requests. */
export const aboutJourney = (journey: Journey | undefined): Subject | undefined =>
  journey?.requestId === undefined ? undefined : { question: { about: 'request', id: journey.requestId } };
