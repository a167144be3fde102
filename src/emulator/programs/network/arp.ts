import { program } from '../shared/options.ts';

/** Prints the hardware addresses of neighbours. Only that of the gateway is known. */
export const main = program(function* (self) {
  const entries = [...self.space.interfaces].map(([name, { address, gateway }]) => ({
    name,
    address: address.replace(/\/.*/, ''),
    gateway,
  }));
  // A container's gateway is a bridge of its host.
  const bridges = [...self.host.root.interfaces.values()];
  const macOf = (ip: string): string =>
    bridges.find(({ address }) => address.startsWith(`${ip}/`))?.mac ??
    ['52:54', ...ip.split('.').map((octet) => Number(octet).toString(16).padStart(2, '0'))].join(':');
  const known = entries.flatMap(({ name, gateway }) => (gateway ? [{ name, ip: gateway }] : []));
  if (known.length > 0)
    yield* self.print('Address                  HWtype  HWaddress           Flags Mask            Iface\n');
  for (const { name, ip } of known)
    yield* self.print(`${ip.padEnd(24)} ether   ${macOf(ip)}   C                     ${name}\n`);
  return 0;
});
