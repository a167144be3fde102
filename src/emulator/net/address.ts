/** A valid IPv4 address as a number. */
export const addressNumber = (address: string): number =>
  address.split('.').reduce((sum, octet) => sum * 256 + Number(octet), 0);

/** Returns a test for the addresses in a network such as `10.0.0.0/24`, or for a single address. */
export function inNetwork(network: string): (address: string) => boolean {
  const [base = '', bits = '32'] = network.split('/');
  if (bits === '32') return (address) => address === base;
  // Every new connection runs dozens of these tests, and comparing text is much faster than parsing it.
  const prefix = [...base.split('.', Number(bits) >> 3).map(Number), ''].join('.');
  if (Number(bits) % 8 === 0) return (address) => address.startsWith(prefix);
  const size = 2 ** (32 - Number(bits));
  const block = Math.floor(addressNumber(base) / size);
  return (address) => address.startsWith(prefix) && Math.floor(addressNumber(address) / size) === block;
}

/** A MAC address that consists of a two-byte prefix and an IP address. */
export const macFrom = (prefix: string, address: string): string =>
  [prefix, ...address.split('.').map((part) => Number(part).toString(16).padStart(2, '0'))].join(':');
