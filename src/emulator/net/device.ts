import type { Counter } from './rule.ts';
import type { Netns } from './types.ts';

/** The settings of a VXLAN interface. */
export interface Tunnel {
  readonly vni: number;
  readonly isEncrypted: boolean;
  /** The interfaces on other machines that the kernel has been told about. */
  readonly remotes: () => readonly Device[];
}

export interface DeviceSettings {
  readonly name: string;
  readonly kind: 'loopback' | 'ether' | 'bridge' | 'veth' | 'vxlan';
  /** With its prefix length. A bridge's ports have none. */
  readonly address?: string;
  readonly mac: string;
  mtu: number;
  /** The gateway of the default route, if that uses this interface. */
  gateway?: string | undefined;
  /** The bridge that it's a port of. */
  readonly master?: Device | undefined;
  readonly tunnel?: Tunnel | undefined;
}

/** A network interface. Its counters leave out the Ethernet headers. */
export interface Device extends DeviceSettings {
  readonly owner: Netns;
  readonly index: number;
  /** With and without the prefix length; empty if it has none. */
  readonly address: string;
  readonly ip: string;
  /** Whether an address is in its subnet. */
  readonly reaches: (address: string) => boolean;
  /** The other end of a veth pair. */
  peer: Device | undefined;
  /** A bridge's VXLAN port. */
  uplink: Device | undefined;
  readonly received: Counter;
  readonly sent: Counter;
}

/** A machine's network card. With checksum offload, vmxnet3 corrupts the VXLAN packets that it sends. */
export interface Card {
  driver: 'virtio_net' | 'vmxnet3';
  /** The offloads that were turned off since the last boot, by their names in `ethtool -k`. */
  readonly disabled: Set<string>;
}
