import type { Specs } from '../command.ts';
import { withoutEffect } from '../flags/declare.ts';
import { format, listFormat } from '../flags/formats.ts';

/** `docker network`: its commands and their flags as Docker 28.2.2 has them. */
export const networkSpecs: Specs = {
  connect: {
    about: 'Connect a container to a network',
    use: '[OPTIONS] NETWORK CONTAINER',
    args: [2, 2],
    flags: {
      '--alias strings': 'Add network-scoped alias for the container',
      '--driver-opt strings': 'driver options for the network',
      '--gw-priority int': withoutEffect(
        'Highest gw-priority provides the default gateway. Accepts positive and negative values.',
      ),
      '--ip string': 'IPv4 address (e.g., "172.30.100.104")',
      '--ip6 string': withoutEffect('IPv6 address (e.g., "2001:db8::33")'),
      '--link list': withoutEffect('Add link to another container'),
      '--link-local-ip strings': withoutEffect('Add a link-local address for the container'),
    },
  },
  create: {
    about: 'Create a network',
    use: '[OPTIONS] NETWORK',
    args: [1, 1],
    flags: {
      '--attachable': 'Enable manual container attachment',
      '--aux-address map': 'Auxiliary IPv4 or IPv6 addresses used by Network driver (default map[])',
      '--config-from string': 'The network from which to copy the configuration',
      '--config-only': 'Create a configuration only network',
      '-d, --driver string': 'Driver to manage the Network (default "bridge")',
      '--gateway strings': 'IPv4 or IPv6 Gateway for the master subnet',
      '--ingress': 'Create swarm routing-mesh network',
      '--internal': 'Restrict external access to the network',
      '--ip-range strings': 'Allocate container ip from a sub-range',
      '--ipam-driver string': withoutEffect('IP Address Management Driver (default "default")'),
      '--ipam-opt map': withoutEffect('Set IPAM driver specific options (default map[])'),
      '--ipv4': withoutEffect('Enable or disable IPv4 address assignment (default true)', /^true$/),
      '--ipv6': withoutEffect('Enable or disable IPv6 address assignment'),
      '--label list': 'Set metadata on a network',
      '-o, --opt map': 'Set driver specific options (default map[])',
      '--scope string': "Control the network's scope",
      '--subnet strings': 'Subnet in CIDR format that represents a network segment',
    },
  },
  disconnect: {
    about: 'Disconnect a container from a network',
    use: '[OPTIONS] NETWORK CONTAINER',
    args: [2, 2],
    flags: { '-f, --force': 'Force the container to disconnect from a network' },
  },
  inspect: {
    about: 'Display detailed information on one or more networks',
    use: '[OPTIONS] NETWORK [NETWORK...]',
    args: [1],
    flags: {
      '-f, --format string': format,
      '-v, --verbose': 'Verbose output for diagnostics',
    },
  },
  ls: {
    about: 'List networks',
    use: '[OPTIONS]',
    args: [0, 0],
    aliases: ['list'],
    flags: {
      '-f, --filter filter': 'Provide filter values (e.g. "driver=bridge")',
      '--format string': listFormat,
      '--no-trunc': 'Do not truncate the output',
      '-q, --quiet': 'Only display network IDs',
    },
  },
  prune: {
    about: 'Remove all unused networks',
    use: '[OPTIONS]',
    args: [0, 0],
    flags: {
      '--filter filter': 'Provide filter values (e.g. "until=<timestamp>")',
      '-f, --force': 'Do not prompt for confirmation',
    },
  },
  rm: {
    about: 'Remove one or more networks',
    use: 'NETWORK [NETWORK...]',
    args: [1],
    aliases: ['remove'],
    flags: { '-f, --force': 'Do not error if the network does not exist' },
  },
};
