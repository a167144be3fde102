/** An IPv4 subnet: its first address as a number, and the length of its prefix. */
export interface Subnet {
  readonly base: number;
  readonly prefix: number;
}

export const sizeOf = ({ prefix }: Subnet): number => 2 ** (32 - prefix);

/** `10.0.0.1` as a number; undefined for a text that is no IPv4 address. */
export function parseIp(text: string): number | undefined {
  const parts = /^(\d{1,3})\.(\d{1,3})\.(\d{1,3})\.(\d{1,3})$/.exec(text);
  if (!parts) return undefined;
  let address = 0;
  for (let i = 1; i <= 4; i++) {
    const part = Number(parts[i]);
    if (part > 255) return undefined;
    address = address * 256 + part;
  }
  return address;
}

export const formatIp = (address: number): string =>
  [24, 16, 8, 0].map((shift) => Math.floor(address / 2 ** shift) % 256).join('.');

/** `10.0.0.0/24`, without its host bits; undefined for a text that is no IPv4 subnet. */
export function parseSubnet(text: string): Subnet | undefined {
  const [address = '', length = ''] = text.split('/');
  const ip = parseIp(address);
  const prefix = Number(length);
  if (ip === undefined || !/^\d+$/.test(length) || prefix > 32) return undefined;
  const size = 2 ** (32 - prefix);
  return { base: Math.floor(ip / size) * size, prefix };
}

export const formatSubnet = ({ base, prefix }: Subnet): string => `${formatIp(base)}/${String(prefix)}`;

export const contains = (subnet: Subnet, address: number): boolean =>
  address >= subnet.base && address < subnet.base + sizeOf(subnet);

export const overlaps = (a: Subnet, b: Subnet): boolean => contains(a, b.base) || contains(b, a.base);

/** Whether an address lies in a subnet, both as text. */
export function isWithin(address: string, subnet: string): boolean {
  const [ip, block] = [parseIp(address), parseSubnet(subnet)];
  return ip !== undefined && block !== undefined && contains(block, ip);
}

/** The lowest free subnet of a size in some pools; undefined if there is none (models moby libnetwork/ipams). */
export function freeSubnet(pools: readonly Subnet[], prefix: number, taken: readonly Subnet[]): Subnet | undefined {
  const step = 2 ** (32 - prefix);
  const sorted = taken.toSorted((a, b) => a.base - b.base);
  for (const pool of pools) {
    let { base } = pool;
    for (const other of sorted)
      if (overlaps({ base, prefix }, other))
        base = Math.max(base + step, pool.base + Math.ceil((other.base + sizeOf(other) - pool.base) / step) * step);
    if (base < pool.base + sizeOf(pool)) return { base, prefix };
  }
  return undefined;
}
