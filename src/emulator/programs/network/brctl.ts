import { Exit, Failure, oneOf, program, readOptions } from '../shared/options.ts';
import { links, portsOf } from './links.ts';

/** `brctl show [BRIDGE…]`: the bridges and the interfaces attached to them. */
export const main = program(function* (self) {
  const [verb, ...wanted] = (yield* readOptions(self, '')).operands;
  if (verb === undefined)
    throw new Failure('Usage: brctl [commands]\ncommands:\n\tshow      \t[ <bridge> ]\t\tshow a list of bridges');
  oneOf(verb, ['show'], 'the command ');
  const bridges = links(self).filter(({ kind }) => kind === 'bridge');
  const rows = (wanted.length > 0 ? wanted : bridges.map(({ name }) => name).sort()).map((name) => {
    const bridge = bridges.find((each) => each.name === name);
    if (!bridge) throw new Exit(`bridge ${name} does not exist!\n`);
    const ports = portsOf(bridge).map((port) => port.name);
    return `${name}\t\t8000.${bridge.mac.replaceAll(':', '')}\tno\t\t${ports.join('\n\t\t\t\t\t\t\t')}\n`;
  });
  yield* self.print(`bridge name\tbridge id\t\tSTP enabled\tinterfaces\n${rows.join('')}`);
  return 0;
});
