import { dockerCommandsIn } from '../../../../shell/invocations.ts';
import { fill } from '../../../words/index.ts';
import { listOf } from '../../map/model/brief.ts';
import { code } from '../../map/model/code.ts';
import { noCommand } from '../diagram.ts';
import { reportTime, type ServiceScene } from './service.ts';

/** Which services the learner's `docker stack deploy` has given new tasks, since Docker says "Updating" for them all. */
export function aboutDeployment({ view, command, w: { says } }: ServiceScene): string | undefined {
  if (command?.exit !== 0 || command.id === noCommand || view.clock.now < command.at + reportTime) return undefined;
  const deploy = dockerCommandsIn(command.text).find(({ name }) => name === 'stack deploy');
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
