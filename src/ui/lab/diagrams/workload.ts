import type { Picture, Shape } from '../map/model/picture.ts';
import { plainPicture } from '../map/model/plain-picture.ts';
import { withoutNode } from '../map/model/tasks.ts';
import type { Scene } from './diagram.ts';
import { specOf } from './spec.ts';

const mostWaiting = 3;

/** The specs of the services that have tasks on no host. */
export function unassignedOf(scene: Scene): Shape[] {
  const { view, t } = scene;
  const ids = new Set(withoutNode(view, t).map(({ serviceId }) => serviceId));
  return [...ids].slice(0, mostWaiting).flatMap((id) => {
    const service = view.swarm!.services[id];
    return service ? specOf(service, scene) : [];
  });
}

/** Only what runs where, for a diagram that has nothing else to show. */
export function workloadPicture(scene: Scene, sentence: string, choices: readonly Shape[] = []): Picture {
  const { view, hosts, t } = scene;
  const plain = plainPicture(view, hosts, t);
  const below = unassignedOf(scene);
  return { ...plain, above: [...plain.above!, ...choices], hasVisitorPaths: false, below, sentence };
}
