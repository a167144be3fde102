import type { Journey } from '../../../../lab/journeys/journey.ts';
import { fill } from '../../../words/index.ts';
import type { Shape } from '../../map/model/picture.ts';
import type { NetworkScene } from './emphasis.ts';
import { lookupOf } from './lookup.ts';
import { endingOf } from './story.ts';

/**
 * What last went wrong in this step, while the picture shows something that works. A step that hides its cause until
 * it's solved would otherwise never show it.
 */
export function earlierFailure(shown: Journey | undefined, scene: NetworkScene): Shape[] {
  const { view, details, since = Infinity, focus, w } = scene;
  const isOwn = ({ origin, client }: Journey): boolean =>
    origin !== 'app' || focus.includes(view.swarm?.services[client?.serviceId ?? '']?.name ?? '');
  const failure = details?.failures.findLast((each) => each.at >= since && isOwn(each));
  if (!failure || shown?.stop) return [];
  const what =
    failure.stop!.obstacle.is === 'unknown name' ? lookupOf(failure, scene).sentence : endingOf(failure, view, w).says;
  return [{ is: 'text', text: fill(w.earlier, { what }), tone: 'warn' }];
}
