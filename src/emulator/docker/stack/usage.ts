import type { Specs } from '../command.ts';
import { hidden } from '../flags/declare.ts';
import { listFlags, listFormat } from '../flags/formats.ts';

/** `docker stack`: its commands and their flags as Docker 28.2.2 has them. */
export const stackSpecs: Specs = {
  config: {
    about: 'Outputs the final config file, after doing merges and interpolations',
    use: '[OPTIONS]',
    args: [0, 0],
    flags: {
      '-c, --compose-file strings': 'Path to a Compose file, or "-" to read from stdin',
      '--skip-interpolation': 'Skip interpolation and output only merged config',
      '--orchestrator string': hidden('~'),
    },
  },
  deploy: {
    about: 'Deploy a new stack or update an existing stack',
    use: '[OPTIONS] STACK',
    args: [1, 1],
    aliases: ['up'],
    flags: {
      '-c, --compose-file strings': 'Path to a Compose file, or "-" to read from stdin',
      '-d, --detach': 'Exit immediately instead of waiting for the stack services to converge (default true)',
      '--prune': 'Prune services that are no longer referenced',
      '-q, --quiet': 'Suppress progress output',
      '--resolve-image string':
        'Query the registry to resolve image digest and supported platforms ("always", "changed", "never") (default "always")',
      '--with-registry-auth': 'Send registry authentication details to Swarm agents',
      '--orchestrator string': hidden('~'),
    },
  },
  ls: {
    about: 'List stacks',
    use: '[OPTIONS]',
    args: [0, 0],
    aliases: ['list'],
    flags: {
      '--format string': listFormat,
      '--orchestrator string': hidden('~'),
    },
  },
  ps: {
    about: 'List the tasks in the stack',
    use: '[OPTIONS] STACK',
    args: [1, 1],
    flags: {
      '-f, --filter filter': 'Filter output based on conditions provided',
      '--format string': listFormat,
      '--no-resolve': 'Do not map IDs to Names',
      '--no-trunc': 'Do not truncate output',
      '-q, --quiet': 'Only display task IDs',
      '--orchestrator string': hidden('~'),
    },
  },
  rm: {
    about: 'Remove one or more stacks',
    use: '[OPTIONS] STACK [STACK...]',
    args: [1],
    aliases: ['remove', 'down'],
    flags: {
      '-d, --detach': 'Do not wait for stack removal (default true)',
      '--orchestrator string': hidden('~'),
    },
  },
  services: {
    about: 'List the services in the stack',
    use: '[OPTIONS] STACK',
    args: [1, 1],
    flags: {
      ...listFlags,
      '--orchestrator string': hidden('~'),
    },
  },
};
