import { Failure, program, readOptions } from '../shared/options.ts';
import { query, withoutFinalDot } from './dns-query.ts';
import { nameServer, reverseName } from './name-server.ts';
import { isAddress } from './names.ts';

/** Prints the addresses of a name, or the name of an address. */
export const main = program(function* (self) {
  // The name server gives the same answer over every transport.
  const options = yield* readOptions(self, 't=', { inert: '4 T U' });
  const [given, at] = options.operands;
  if (given === undefined) throw new Failure('give a name: host NAME [SERVER]');
  const name = isAddress(given) ? reverseName(given) : withoutFinalDot(given);
  const type = options.value('t')?.toUpperCase() ?? (isAddress(given) ? 'PTR' : 'A');
  const answer = yield* query(self, { name, type, at: at ?? nameServer(self) });
  if (!answer) {
    yield* self.print(`;; connection timed out; no servers could be reached\n`);
    return 1;
  }
  if (at !== undefined) yield* self.print(`Using domain server:\nName: ${at}\nAddress: ${at}#53\nAliases: \n\n`);
  const rows = answer.records.map(
    (record) => `${name} ${answer.type === 'PTR' ? 'domain name pointer' : 'has address'} ${record}\n`,
  );
  yield* self.print(
    answer.known ? rows.join('') || `${name} has no ${type} record\n` : `Host ${name} not found: 3(NXDOMAIN)\n`,
  );
  return answer.known ? 0 : 1;
});
