import type { Device, DeviceSettings, Netns } from '../../net/index.ts';
import { randomMac } from './ip.ts';

/** The lowest free interface name (models libnetwork/osl generateIfaceName). */
function freeName({ devices }: Netns, prefix: string): string {
  let n = 0;
  while (devices.has(`${prefix}${n}`)) n++;
  return `${prefix}${n}`;
}

/** Connects a namespace to a bridge with a veth pair, and returns the namespace's end. `id` is that of the endpoint. */
export function addVeth(
  plug: Netns,
  bridge: Device,
  id: string,
  settings: Pick<DeviceSettings, 'address' | 'mac' | 'gateway'>,
): Device {
  const { owner, mtu } = bridge;
  const inner = plug.addDevice({ name: freeName(plug, 'eth'), kind: 'veth', mtu, ...settings });
  const name = owner === owner.root ? `veth${id.slice(0, 7)}` : freeName(owner, 'veth');
  inner.peer = owner.addDevice({ name, kind: 'veth', mac: randomMac(id.slice(0, 24)), mtu, master: bridge });
  inner.peer.peer = inner;
  return inner;
}
