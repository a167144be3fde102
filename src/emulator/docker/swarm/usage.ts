import type { Specs } from '../command.ts';
import { refused, withoutEffect } from '../flags/declare.ts';
import { swarmTypes as types } from './types.ts';

/** `docker swarm`: its commands and their flags as Docker 28.2.2 has them. */
export const swarmSpecs = {
  ca: {
    about: 'Display and rotate the root CA',
    use: '[OPTIONS]',
    args: [0, 0],
    types,
    flags: {
      '--ca-cert pem-file': refused('Path to the PEM-formatted root CA certificate to use for the new cluster'),
      '--ca-key pem-file': refused('Path to the PEM-formatted root CA key to use for the new cluster'),
      '--cert-expiry duration': 'Validity period for node certificates (ns|us|ms|s|m|h) (default 2160h0m0s)',
      '-d, --detach': 'Exit immediately instead of waiting for the root rotation to converge',
      '--external-ca external-ca': refused('Specifications of one or more certificate signing endpoints'),
      '-q, --quiet': 'Suppress progress output',
      '--rotate': 'Rotate the swarm CA - if no certificate or key are provided, new ones will be generated',
    },
  },
  init: {
    about: 'Initialize a swarm',
    use: '[OPTIONS]',
    args: [0, 0],
    types,
    flags: {
      '--advertise-addr string': 'Advertised address (format: "<ip|interface>[:port]")',
      '--autolock': 'Enable manager autolocking (requiring an unlock key to start a stopped manager)',
      '--availability string': 'Availability of the node ("active", "pause", "drain") (default "active")',
      '--cert-expiry duration': 'Validity period for node certificates (ns|us|ms|s|m|h) (default 2160h0m0s)',
      '--data-path-addr string': 'Address or interface to use for data path traffic (format: "<ip|interface>")',
      '--data-path-port uint32':
        'Port number to use for data path traffic (1024 - 49151). If no value is set or is set to 0, the default port (4789) is used.',
      '--default-addr-pool ipNetSlice': 'default address pool in CIDR format (default [])',
      '--default-addr-pool-mask-length uint32': 'default address pool subnet mask length (default 24)',
      '--dispatcher-heartbeat duration': 'Dispatcher heartbeat period (ns|us|ms|s|m|h) (default 5s)',
      '--external-ca external-ca': refused('Specifications of one or more certificate signing endpoints'),
      '--force-new-cluster': 'Force create a new cluster from current state',
      '--listen-addr node-addr': 'Listen address (format: "<ip|interface>[:port]") (default 0.0.0.0:2377)',
      '--max-snapshots uint': withoutEffect('Number of additional Raft snapshots to retain'),
      '--snapshot-interval uint': withoutEffect('Number of log entries between Raft snapshots (default 10000)'),
      '--task-history-limit int': 'Task history retention limit (default 5)',
    },
  },
  join: {
    about: 'Join a swarm as a node and/or manager',
    use: '[OPTIONS] HOST:PORT',
    args: [1, 1],
    types,
    flags: {
      '--advertise-addr string': 'Advertised address (format: "<ip|interface>[:port]")',
      '--availability string': 'Availability of the node ("active", "pause", "drain") (default "active")',
      '--data-path-addr string': 'Address or interface to use for data path traffic (format: "<ip|interface>")',
      '--listen-addr node-addr': 'Listen address (format: "<ip|interface>[:port]") (default 0.0.0.0:2377)',
      '--token string': 'Token for entry into the swarm',
    },
  },
  'join-token': {
    about: 'Manage join tokens',
    use: '[OPTIONS] (worker|manager)',
    args: [1, 1],
    flags: {
      '-q, --quiet': 'Only display token',
      '--rotate': 'Rotate join token',
    },
  },
  leave: {
    about: 'Leave the swarm',
    use: '[OPTIONS]',
    args: [0, 0],
    flags: { '-f, --force': 'Force this node to leave the swarm, ignoring warnings' },
  },
  unlock: {
    about: 'Unlock swarm',
    use: '',
    args: [0, 0],
  },
  'unlock-key': {
    about: 'Manage the unlock key',
    use: '[OPTIONS]',
    args: [0, 0],
    flags: {
      '-q, --quiet': 'Only display token',
      '--rotate': 'Rotate unlock key',
    },
  },
  update: {
    about: 'Update the swarm',
    use: '[OPTIONS]',
    args: [0, 0],
    types,
    flags: {
      '--autolock': 'Change manager autolocking setting (true|false)',
      '--cert-expiry duration': 'Validity period for node certificates (ns|us|ms|s|m|h) (default 2160h0m0s)',
      '--dispatcher-heartbeat duration': 'Dispatcher heartbeat period (ns|us|ms|s|m|h) (default 5s)',
      '--external-ca external-ca': refused('Specifications of one or more certificate signing endpoints'),
      '--max-snapshots uint': withoutEffect('Number of additional Raft snapshots to retain'),
      '--snapshot-interval uint': withoutEffect('Number of log entries between Raft snapshots (default 10000)'),
      '--task-history-limit int': 'Task history retention limit (default 5)',
    },
  },
} satisfies Specs;
