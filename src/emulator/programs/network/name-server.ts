import type { Process } from '../../host/index.ts';
import { isPublicNameServer, outsideAddress, outsideName } from '../../net/outside.ts';
import type { Co } from '../../sim/index.ts';

/** The first name server of /etc/resolv.conf. */
export function nameServer({ space }: Pick<Process, 'space'>): string {
  const text = space.files.exists('/etc/resolv.conf') ? space.files.readFile('/etc/resolv.conf') : '';
  return /^nameserver\s+(\S+)/m.exec(text)?.[1] ?? '127.0.0.1';
}

/** The name under which an address is looked up: `2.0.0.10.in-addr.arpa`. */
export const reverseName = (address: string): string => `${address.split('.').reverse().join('.')}.in-addr.arpa`;

/** A process that uses the name server at an address. Docker's belongs to the network namespace, so nsenter reaches it. */
function clientOfServer(self: Process, at: string): Process | undefined {
  if (at === nameServer(self) && self.space === self.space.base) return self;
  const neighbors =
    at === '127.0.0.11'
      ? [...self.host.root.processes.values()].filter(({ space }) => space.resolver && space.plug === self.space.plug)
      : [];
  return [...neighbors, self].find((each) => nameServer(each) === at);
}

/** The records of a name outside the lab: its address, or for a reverse look-up its name. */
export function outsideRecords(name: string): string[] {
  const address = /^([\d.]+)\.in-addr\.arpa\.?$/.exec(name)?.[1]?.split('.').reverse().join('.');
  const found = address === undefined ? outsideAddress(name) : outsideName(address);
  return found === undefined ? [] : [found];
}

/** Whether a process can reach a name server that knows the Internet's names: a public one, or its host's. */
function reachesUpstream({ space, host }: Process, at: string): boolean {
  if (at === nameServer({ space: host.root })) return true;
  const step = isPublicNameServer(at) ? space.plug.route(at, 53) : undefined;
  return step !== undefined && !('fault' in step);
}

/**
 * Asks the name server at an address, without /etc/hosts. Docker's passes on the names that it doesn't know, and all
 * others only know those outside the lab.
 *
 * @returns undefined if no name server answers there
 */
export function askNameServer(self: Process, name: string, at: string): readonly string[] | undefined {
  const client = clientOfServer(self, at);
  if (!client && !reachesUpstream(self, at)) return undefined;
  const asked = name.replace(/\.$/, '');
  const found = client?.space.resolver?.(asked) ?? outsideRecords(name);
  if (!asked.endsWith('.in-addr.arpa')) self.reportLookup(asked, found);
  return found;
}

/** Explains why a name that may well exist on the Internet wasn't found. */
export function* explainUnknown(self: Process, name: string): Co<void> {
  if (/\.(com|org|net|io|dev|edu|gov|kr|de|uk|jp)\.?$/i.test(name) && !/(^|\.)example\.\w+\.?$/i.test(name))
    yield* self.printError('Swarmbox knows only a few names outside the lab, such as google.com and docker.com.\n');
}
