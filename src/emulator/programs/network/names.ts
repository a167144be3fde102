import type { Process } from '../../host/index.ts';

/* The names that network tools show in place of numbers. */

/** The entries of Debian's /etc/services that a lab is likely to use. */
const services = new Map(
  Object.entries({
    ftp: 21,
    ssh: 22,
    telnet: 23,
    smtp: 25,
    domain: 53,
    http: 80,
    ntp: 123,
    https: 443,
    nfs: 2049,
    mysql: 3306,
    mdns: 5353,
    postgresql: 5432,
    amqp: 5672,
    redis: 6379,
    'http-alt': 8080,
    tproxy: 8081,
  }),
);

export const protocolNumbers: ReadonlyMap<string, number> = new Map(
  Object.entries({ all: 0, icmp: 1, tcp: 6, udp: 17, gre: 47, esp: 50, ah: 51, sctp: 132 }),
);

/** The protocol with this name or number. */
export const protocolNamed = (text: string): string | undefined =>
  [...protocolNumbers].find(([name, number]) => name === text.toLowerCase() || String(number) === text)?.[0];

export const portName = (port: number): string =>
  [...services].find(([, number]) => number === port)?.[0] ?? String(port);

/** The port with this name or number. */
export const portNamed = (text: string): number | undefined =>
  /^\d+$/.test(text) && Number(text) < 65_536 ? Number(text) : services.get(text);

/** An address's name in /etc/hosts, or else the address. */
export function hostName({ space: { files } }: Process, address: string): string {
  const lines = files.exists('/etc/hosts') ? files.readFile('/etc/hosts').split('\n') : [];
  return lines.map((line) => line.split(/\s+/)).find(([first]) => first === address)?.[1] ?? address;
}

export const isAddress = (text: string): boolean =>
  /^\d+(\.\d+){3}$/.test(text) && text.split('.').every((octet) => Number(octet) < 256);

/** The network of an address: `10.1.2.3` with 8 bits is `10.0.0.0`. */
export const networkOf = (address: string, bits: number): string =>
  address
    .split('.')
    .map((octet, n) => Number(octet) & (0xff00 >> Math.max(0, Math.min(8, bits - 8 * n))))
    .join('.');
