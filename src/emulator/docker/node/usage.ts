import type { Specs } from '../command.ts';
import { inspectFlags, listFlags } from '../flags/formats.ts';

/** `docker node`: its commands and their flags as Docker 28.2.2 has them. */
export const nodeSpecs: Specs = {
  demote: {
    about: 'Demote one or more nodes from manager in the swarm',
    use: 'NODE [NODE...]',
    args: [1],
  },
  inspect: {
    about: 'Display detailed information on one or more nodes',
    use: '[OPTIONS] self|NODE [NODE...]',
    args: [1],
    flags: inspectFlags,
  },
  ls: {
    about: 'List nodes in the swarm',
    use: '[OPTIONS]',
    args: [0, 0],
    aliases: ['list'],
    flags: listFlags,
  },
  promote: {
    about: 'Promote one or more nodes to manager in the swarm',
    use: 'NODE [NODE...]',
    args: [1],
  },
  ps: {
    about: 'List tasks running on one or more nodes, defaults to current node',
    use: '[OPTIONS] [NODE...]',
    args: [0],
    flags: {
      '-f, --filter filter': 'Filter output based on conditions provided',
      '--format string': 'Pretty-print tasks using a Go template',
      '--no-resolve': 'Do not map IDs to Names',
      '--no-trunc': 'Do not truncate output',
      '-q, --quiet': 'Only display task IDs',
    },
  },
  rm: {
    about: 'Remove one or more nodes from the swarm',
    use: '[OPTIONS] NODE [NODE...]',
    args: [1],
    aliases: ['remove'],
    flags: { '-f, --force': 'Force remove a node from the swarm' },
  },
  update: {
    about: 'Update a node',
    use: '[OPTIONS] NODE',
    args: [1, 1],
    // A node takes any label; only those of services and containers are checked.
    types: { 'label-add': String },
    flags: {
      '--availability string': 'Availability of the node ("active", "pause", "drain")',
      '--label-add list': 'Add or update a node label ("key=value")',
      '--label-rm list': 'Remove a node label if exists',
      '--role string': 'Role of the node ("worker", "manager")',
    },
  },
};
