import { NotEmulated, program, readOptions } from '../shared/options.ts';
import { routingTable } from './routing-table.ts';

/** Prints the routing table. */
export const main = program(function* (self) {
  // IPv4 is the default.
  const options = yield* readOptions(self, 'n|numeric e|extend', { inert: '4', stop: true });
  if (options.operands.length > 0) throw new NotEmulated('changing routes');
  yield* self.print(routingTable(self, options.has('n'), options.has('e')));
  return 0;
});
