import { askNameServer, explainUnknown, reverseName, nameServer } from './name-server.ts';
import { isAddress } from './names.ts';
import { second } from '../../sim/index.ts';
import { isBusybox } from '../shared/busybox.ts';
import { NotEmulated, oneOf, program, readOptions } from '../shared/options.ts';

/** Asks a name server for an address or a name. */
export const main = program(function* (self) {
  // The answer comes at once.
  const options = yield* readOptions(self, 'type|querytype|query|q=', { singleDash: true, inert: 'timeout= retry=' });
  const [name, given] = options.operands;
  if (name === undefined) throw new NotEmulated('interactive mode', 'Give a name: nslookup NAME [SERVER]');
  for (const type of options.values('type')) oneOf(type.toLowerCase(), [isAddress(name) ? 'ptr' : 'a'], '-type=');
  const busybox = isBusybox(self);
  const at = given ?? nameServer(self);
  const back = isAddress(name) ? reverseName(name) : undefined;
  const [address = at] = isAddress(at) ? [at] : (self.space.lookup(at) ?? []);
  const found = askNameServer(self, back ?? name, address);
  if (!found) {
    yield* self.sleep((busybox ? 5 : 15) * second);
    yield* self.print(';; connection timed out; no servers could be reached\n\n');
    return 1;
  }
  yield* self.print(`Server:\t\t${at}\nAddress:\t${address}${busybox ? ':' : '#'}53\n\n`);
  const rows = found
    .map((each) =>
      back === undefined ? `Name:\t${name}\nAddress: ${each}\n` : `${back}\tname = ${each}${busybox ? '' : '.'}\n`,
    )
    .join('');
  const unknown = `** server can't find ${back ?? name}: NXDOMAIN\n\n`;
  // BusyBox asks for IPv4 and IPv6 addresses and prints both answers.
  if (busybox && back === undefined && !options.has('type')) {
    const answer = 'Non-authoritative answer:\n';
    yield* self.print(found.length > 0 ? `${answer}${rows}\n${answer}\n` : unknown + unknown);
  } else yield* self.print(found.length > 0 ? `Non-authoritative answer:\n${rows}\n` : unknown);
  if (found.length === 0) yield* explainUnknown(self, name);
  return found.length > 0 ? 0 : 1;
});
