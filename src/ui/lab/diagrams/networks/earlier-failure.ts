import type { Journey } from '../../../../lab/journeys/journey.ts';
import { fill } from '../../../words/index.ts';
import { code } from '../../map/model/code.ts';
import type { NetworkScene } from './emphasis.ts';
import { endingOf } from './story.ts';

/**
 * What last went wrong in this step, while the picture shows something that works. A step that hides its cause until
 * it's solved would otherwise never show it. It only tells what the journey itself records, since the swarm has changed.
 */
export function earlierFailure(shown: Journey | undefined, scene: NetworkScene): string | undefined {
  // In a lesson's first step, everything is news. A recording has no learner.
  const { view, details, command, since = command ? 0 : Infinity, focus, w } = scene;
  const isOwn = ({ origin, client }: Journey): boolean =>
    origin !== 'app' || focus.includes(view.swarm?.services[client?.serviceId ?? '']?.name ?? '');
  const failure = details?.failures.findLast((each) => each.at >= since && isOwn(each));
  if (!failure || shown?.stop) return undefined;
  const { obstacle } = failure.stop!;
  const isOnTheWay = 'host' in obstacle || obstacle.is === 'mtu';
  if (!isOnTheWay && obstacle.is !== 'unknown name') return undefined;
  const what = isOnTheWay ? endingOf(failure, view, w).says : fill(w.notFound, { name: code(failure.to) });
  return fill(w.earlier, { what });
}
