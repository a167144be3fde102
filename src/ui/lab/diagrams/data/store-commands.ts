import { dockerCommandsIn } from '../../../../shell/invocations.ts';
import { fill } from '../../../words/index.ts';
import { code } from '../../map/model/code.ts';
import { noCommand } from '../diagram.ts';
import type { DataScene, Words } from './owners.ts';

/** What the learner's latest command has shown about a secret or a config, since the picture changes little or not at all. */
export function aboutStore({ command, details }: DataScene, { says }: Words): string | undefined {
  if (command?.exit !== 0 || command.id === noCommand) return undefined;
  const last = dockerCommandsIn(command.text).at(-1);
  const seen = details[command.host]?.files.find(({ path }) =>
    command.text.includes(path.replace(/(?<=.)\/[^/]*$/, '')),
  );
  if (seen && dockerCommandsIn(command.text).some(({ name }) => name === 'exec'))
    return fill(says.inside[seen.kind], { name: code(seen.name) });
  const [kind, verb] = last?.name.split(' ') ?? [];
  const [operand] = last?.operands ?? [];
  // The shell would have to expand anything else.
  if ((kind !== 'secret' && kind !== 'config') || !operand || !/^[\w.-]+$/.test(operand)) return undefined;
  const words = verb === 'inspect' ? says.inspected[kind] : verb === 'rm' ? says.removed : undefined;
  return words && fill(words, { name: code(operand) });
}
