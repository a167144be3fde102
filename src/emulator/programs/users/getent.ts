import type { Process } from '../../host/index.ts';
import { askNameServer, explainUnknown, nameServer, reverseName } from '../network/name-server.ts';
import { hostName, isAddress } from '../network/names.ts';
import { rowsOf } from '../shared/accounts.ts';
import { Failure, NotEmulated, oneOf, program, readOptions } from '../shared/options.ts';

/** The name of an address, from /etc/hosts or the name server. */
function nameOf(self: Process, address: string): string | undefined {
  const listed = hostName(self, address);
  return listed === address ? askNameServer(self, reverseName(address), nameServer(self))?.[0] : listed;
}

/** Looks up accounts, or host names in the order in which programs do: /etc/hosts first. */
export const main = program(function* (self) {
  const [word = '', ...names] = (yield* readOptions(self, '')).operands;
  const database = oneOf(word, ['hosts', 'ahosts', 'ahostsv4', 'passwd', 'group'], 'the database ', {
    others: 'ahostsv6 aliases ethers gshadow initgroups netgroup networks protocols rpc services shadow',
    invalid: new Failure(`Unknown database: ${word}`),
  });
  if (database === 'passwd' || database === 'group') {
    const rows = rowsOf(self.space.files, `/etc/${database}`);
    const found = names.length > 0 ? names.map((name) => rows.find((row) => row[0] === name || row[2] === name)) : rows;
    for (const row of found) if (row) yield* self.print(`${row.join(':')}\n`);
    return found.every(Boolean) ? 0 : 2;
  }
  if (names.length === 0) throw new NotEmulated('listing all hosts', 'Read /etc/hosts.');
  for (const key of names) {
    const found = self.space.lookup(key);
    if (!isAddress(key)) self.reportLookup(key, found ?? []);
    const name = database === 'hosts' && isAddress(key) ? nameOf(self, key) : key;
    if (!found) yield* explainUnknown(self, key);
    if (!found || name === undefined) return 2;
    const shown = database === 'hosts' ? found : found.slice(0, 1);
    for (const address of shown)
      yield* self.print(
        database === 'hosts'
          ? `${address.padEnd(15)} ${name}\n`
          : ['STREAM', 'DGRAM', 'RAW']
              .map((kind, n) => `${address.padEnd(15)} ${kind.padEnd(6)} ${n === 0 ? name : ''}\n`)
              .join(''),
      );
  }
  return 0;
});
