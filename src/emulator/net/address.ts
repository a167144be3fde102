const [DOT, ZERO] = [46, 48];

/** A valid IPv4 address as a number. Firewall rules call this for every new connection, so it allocates nothing. */
export function addressNumber(address: string): number {
  let sum = 0;
  let octet = 0;
  for (let n = 0; n < address.length; n++) {
    const code = address.charCodeAt(n);
    if (code === DOT) sum = (sum + octet) * 256;
    octet = code === DOT ? 0 : octet * 10 + code - ZERO;
  }
  return sum + octet;
}

/** Returns a test for the addresses in a network such as `10.0.0.0/24`, or for a single address. */
export function inNetwork(network: string): (address: string) => boolean {
  const [base = '', bits = '32'] = network.split('/');
  if (bits === '32') return (address) => address === base;
  const size = 2 ** (32 - Number(bits));
  const block = Math.floor(addressNumber(base) / size);
  return (address) => Math.floor(addressNumber(address) / size) === block;
}

/** A MAC address that consists of a two-byte prefix and an IP address. */
export const macFrom = (prefix: string, address: string): string =>
  [prefix, ...address.split('.').map((part) => Number(part).toString(16).padStart(2, '0'))].join(':');
