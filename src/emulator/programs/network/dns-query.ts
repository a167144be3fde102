import type { Process } from '../../host/index.ts';
import { millisecond, second, type Co } from '../../sim/index.ts';
import { NotEmulated } from '../shared/options.ts';
import { askNameServer, explainUnknown, nameServer, outsideRecords, reverseName } from './name-server.ts';

/** The seconds for which clients may cache answers of Docker's name server (moby libnetwork/resolver respTTL). */
export const TTL = 600;

const types = new Set(['A', 'AAAA', 'ANY', 'CNAME', 'MX', 'NS', 'PTR', 'SOA', 'SRV', 'TXT']);

export interface DnsQuestion {
  readonly name: string;
  readonly type: string;
  readonly at: string;
}

export interface Answer {
  readonly known: boolean;
  readonly type: 'A' | 'PTR';
  readonly records: readonly string[];
  readonly id: number;
}

/** Reads a name, `@SERVER`, a type and a class, in any order. With `isReverse`, the name is an address. */
export function readQuestion(self: Process, words: readonly string[], isReverse: boolean): DnsQuestion {
  let [name, type, at] = ['', isReverse ? 'PTR' : 'A', nameServer(self)];
  for (const word of words)
    if (word.startsWith('@')) at = word.slice(1);
    else if (types.has(word.toUpperCase()) && words.length > 1) type = word.toUpperCase();
    else if (word.toUpperCase() === 'IN') continue;
    else if (name) throw new NotEmulated(`a second name or the type ${word}`);
    else name = isReverse ? reverseName(word) : word;
  return { name, type, at };
}

/** Asks a name server; undefined if there is none at the address. */
export function* query(self: Process, { name, type, at }: DnsQuestion, patience = 15 * second): Co<Answer | undefined> {
  const [address = at] = self.space.lookup(at) ?? [];
  const found = askNameServer(self, name, address);
  if (!found) {
    yield* self.sleep(patience);
    return undefined;
  }
  yield* self.sleep(0.2 * millisecond);
  const kind = name.includes('.in-addr.arpa') ? 'PTR' : 'A';
  if (found.length === 0) yield* explainUnknown(self, name);
  else if (type !== kind && type !== 'ANY' && outsideRecords(name).length > 0)
    throw new NotEmulated(`the ${type} record of a name outside the lab`);
  const records = type === kind || type === 'ANY' ? found.map((each) => (kind === 'PTR' ? `${each}.` : each)) : [];
  return { known: found.length > 0, type: kind, records, id: self.chance.integer('dns-id', name, 65_536) };
}

/** The size of an answer in bytes. Docker's name server does not compress names. */
export const answerSize = (name: string, answers: number): number =>
  12 + (name.length + 6) + answers * (name.length + 16);

export const withoutFinalDot = (name: string): string => name.replace(/\.$/, '');
