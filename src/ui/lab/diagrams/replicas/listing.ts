import { isUp, type Workload } from '../../map/model/workloads.ts';
import { ownCommands } from '../own-command.ts';
import type { ServiceScene } from './service.ts';

/* What the learner's `docker ps` has just listed. */

const listingHost = (scene: ServiceScene): string | undefined =>
  scene.details && ownCommands(scene).length === 1 && ownCommands(scene, 'ps').length === 1
    ? scene.command!.host
    : undefined;

/** The name under which a container was listed, without the end of its task's ID. */
export const listedName = (scene: ServiceScene, { container }: Workload): string | undefined =>
  isUp(container) && container!.host === listingHost(scene)
    ? container!.name.replace(/(\.\w{3})\w{22}/g, '$1…')
    : undefined;
