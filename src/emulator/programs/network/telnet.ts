import { dial, exchange } from './nc.ts';
import { Failure, program, readOptions } from '../shared/options.ts';

/** Ctrl+]. */
const ESCAPE = '\x1d';

/** Connects to a port, like the telnet of Debian's package. People mostly use it to check whether a server listens. */
export const main = program(function* (self) {
  // There is only IPv4, and data is never cut to seven bits.
  const options = yield* readOptions(self, 'E|no-escape', { inert: '4|ipv4 8|binary' });
  const [name, port = '23'] = options.operands;
  if (name === undefined) throw new Failure('usage: telnet HOST [PORT]');
  const [address] = self.space.lookup(name) ?? [];
  if (address === undefined) throw new Failure(`could not resolve ${name}/${port}: Name or service not known`);
  yield* self.print(`Trying ${address}...\n`);
  const answer = yield* dial(self, name, Number(port), Infinity);
  if (typeof answer === 'string')
    throw new Failure(`Unable to connect to remote host: ${answer.replace(/^./, (letter) => letter.toUpperCase())}`);
  yield* self.print(`Connected to ${name}.\nEscape character is '${options.has('E') ? 'off' : '^]'}'.\n`);
  const left = yield* exchange(self, answer, Infinity, options.has('E') ? undefined : ESCAPE);
  yield* self.print(left ? 'Connection closed.\n' : 'Connection closed by foreign host.\n');
  return left ? 0 : 1;
});
