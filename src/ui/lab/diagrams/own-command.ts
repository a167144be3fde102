import type { DockerCommand } from '../../../shell/docker.ts';
import { dockerCommandsIn } from '../../../shell/invocations.ts';
import { noCommand, type Scene } from './diagram.ts';

/**
 * The `docker` commands in the learner's latest line, if they ran it in this step and it succeeded. A command that only
 * reads leaves no trace in the cluster, so this is how a diagram can be about it.
 *
 * @param names such as `service ls`. Without any, all commands count
 */
export const ownCommands = ({ command }: Scene, ...names: readonly string[]): DockerCommand[] =>
  command?.exit === 0 && command.id !== noCommand ? dockerCommandsIn(command.text, ...names) : [];
