import { fill } from '../../../words/index.ts';
import { listOf } from '../../map/model/brief.ts';
import { code } from '../../map/model/code.ts';
import { ownCommands } from '../own-command.ts';
import { reportTime, type ServiceScene } from './service.ts';

/** Which services the learner's `docker stack deploy` has given new tasks, since Docker says "Updating" for them all. */
export function aboutDeployment(scene: ServiceScene): string | undefined {
  const { view, command } = scene;
  const { says } = scene.w;
  const [deploy] = ownCommands(scene, 'stack deploy');
  if (!command || view.clock.now < command.at + reportTime) return undefined;
  // Pruning is about the services that are gone.
  if (!deploy || deploy.has('--prune')) return undefined;
  const [stack] = deploy.operands;
  const services = Object.values(view.swarm!.services).filter(({ name }) => name.startsWith(`${stack}_`));
  const tasks = Object.values(view.swarm!.tasks).filter(({ createdAt }) => createdAt >= command.at);
  const changed = services.filter(({ id }) => tasks.some(({ serviceId }) => serviceId === id));
  if (changed.length === services.length) return undefined;
  const names = changed.map(({ name }) => code(name));
  return names.length > 0 ? fill(says.deployedSome, { names: listOf(names, 2) }) : says.deployedNone;
}
