import type { Process } from '../../host/index.ts';

/** The first name server of /etc/resolv.conf. */
export function nameServer({ space }: Process): string {
  const text = space.files.exists('/etc/resolv.conf') ? space.files.readFile('/etc/resolv.conf') : '';
  return /^nameserver\s+(\S+)/m.exec(text)?.[1] ?? '127.0.0.1';
}

/** The name under which an address is looked up: `2.0.0.10.in-addr.arpa`. */
export const reverseName = (address: string): string => `${address.split('.').reverse().join('.')}.in-addr.arpa`;

/** A process that uses the name server at an address. Docker's belongs to the network namespace, so nsenter reaches it. */
export function clientOfServer(self: Process, at: string): Process | undefined {
  if (at === nameServer(self) && self.space === self.space.base) return self;
  const neighbors =
    at === '127.0.0.11'
      ? [...self.host.root.processes.values()].filter(({ space }) => space.resolver && space.plug === self.space.plug)
      : [];
  return [...neighbors, self].find((each) => nameServer(each) === at);
}

/** Asks the machine's name server, without /etc/hosts. Other servers know no names. */
export const askNameServer = (self: Process, name: string, at: string): readonly string[] =>
  clientOfServer(self, at)?.space.resolver?.(name.replace(/\.$/, '')) ?? [];
