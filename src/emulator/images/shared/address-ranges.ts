/* IP address ranges in the configuration of servers. The lab has only IPv4, so an IPv6 range is valid but never matches. */

/** Whether an address is in a range. */
export type AddressRange = (address: string) => boolean;

function numberOf(address: string): number | undefined {
  const octets = /^(\d{1,3})\.(\d{1,3})\.(\d{1,3})\.(\d{1,3})$/.exec(address)?.slice(1).map(Number);
  return octets?.every((octet) => octet < 256) ? octets.reduce((sum, octet) => sum * 256 + octet) : undefined;
}

/** Parses an address or a CIDR block. Returns undefined for any other text. */
export function parseRange(text: string): AddressRange | undefined {
  const [, address = '', prefix] = /^([^/]*)(?:\/(\d+))?$/.exec(text) ?? [];
  if (/^[\da-f]*:[\da-f]*:[\da-f:.]*$/i.test(address)) return Number(prefix ?? 0) <= 128 ? () => false : undefined;
  const base = numberOf(address);
  const hostBits = 32 - Number(prefix ?? 32);
  if (base === undefined || hostBits < 0) return undefined;
  const network = (value: number): number => Math.floor(value / 2 ** hostBits);
  return (other) => network(numberOf(other) ?? NaN) === network(base);
}
