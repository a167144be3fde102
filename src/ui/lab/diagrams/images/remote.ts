import { dockerCommandsIn } from '../../../../shell/invocations.ts';
import { noCommand, type Scene } from '../diagram.ts';

const deploys = /^(stack deploy|service create|service update)$/;

/** The host of the learner's latest command, if that has deployed something although the host is no manager. */
export function remoteClientOf({ hosts, command }: Scene): string | undefined {
  if (command?.exit !== 0 || command.id === noCommand) return undefined;
  const isManager = hosts.some(({ name, node }) => name === command.host && node?.role === 'manager');
  return !isManager && dockerCommandsIn(command.text).some(({ name }) => deploys.test(name)) ? command.host : undefined;
}
