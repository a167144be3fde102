import type { Scene } from '../diagram.ts';
import { ownCommands } from '../own-command.ts';

const deploymentsOf = (scene: Scene) => ownCommands(scene, 'stack deploy', 'service create', 'service update');

/** The host of the learner's latest command, if that has deployed something although the host is no manager. */
export function remoteClientOf(scene: Scene): string | undefined {
  const { hosts, command } = scene;
  const isManager = hosts.some(({ name, node }) => name === command?.host && node?.role === 'manager');
  return !isManager && deploymentsOf(scene).length > 0 ? command!.host : undefined;
}
