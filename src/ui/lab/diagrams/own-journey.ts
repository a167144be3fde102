import type { Journey } from '../../../lab/journeys/journey.ts';
import { requestSubject, type Scene } from './diagram.ts';

const hasFailed = ({ stop, status = 0 }: Journey): boolean => stop !== undefined || status >= 400;

/**
 * The journey of the request that the subject names. Otherwise, the latest that the learner has caused with their last
 * command, or from the browser pane since. Of a command's journeys, a failed one comes first.
 */
export function ownJourney(journeys: readonly Journey[], { subject, request, command }: Scene): Journey | undefined {
  if (request && requestSubject(request.id) === subject)
    return journeys.findLast(
      ({ at, port, client, host }) =>
        at === request.at && port === request.port && (client?.id ?? host) === request.from,
    );
  const { at = 0, endedAt = Infinity, text = '', container } = command ?? {};
  const isRun = container !== undefined || /\s(run|attach|start)\s/.test(text);
  const isOwn = ({ origin, began }: Journey): boolean =>
    origin === 'browser' ||
    (command !== undefined && began <= endedAt && origin !== 'app' && (origin !== 'run' || isRun));
  const own = journeys.filter((journey) => journey.began >= at && isOwn(journey));
  const last = own.at(-1);
  return last?.origin === 'browser' ? last : (own.findLast(hasFailed) ?? last);
}
