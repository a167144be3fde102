import type { Specs } from '../command.ts';
import { inspectFlags, listFlags } from '../flags/formats.ts';

/** `docker service`: its commands and their flags as Docker 28.2.2 has them. */
export const serviceSpecs: Specs = {
  create: {
    about: 'Create a new service',
    use: '[OPTIONS] IMAGE [COMMAND] [ARG...]',
    args: [1],
    stop: true,
    flags: () => import('./create.ts'),
  },
  inspect: {
    about: 'Display detailed information on one or more services',
    use: '[OPTIONS] SERVICE [SERVICE...]',
    args: [1],
    flags: inspectFlags,
  },
  logs: {
    about: 'Fetch the logs of a service or task',
    use: '[OPTIONS] SERVICE|TASK',
    args: [1, 1],
    flags: {
      '--details': 'Show extra details provided to logs',
      '-f, --follow': 'Follow log output',
      '--no-resolve': 'Do not map IDs to Names in output',
      '--no-task-ids': 'Do not include task IDs in output',
      '--no-trunc': 'Do not truncate output',
      '--raw': 'Do not neatly format logs',
      '--since string':
        'Show logs since timestamp (e.g. "2013-01-02T13:23:37Z") or relative (e.g. "42m" for 42 minutes)',
      '-n, --tail string': 'Number of lines to show from the end of the logs (default "all")',
      '-t, --timestamps': 'Show timestamps',
    },
  },
  ls: {
    about: 'List services',
    use: '[OPTIONS]',
    args: [0, 0],
    aliases: ['list'],
    flags: listFlags,
  },
  ps: {
    about: 'List the tasks of one or more services',
    use: '[OPTIONS] SERVICE [SERVICE...]',
    args: [1],
    flags: {
      '-f, --filter filter': 'Filter output based on conditions provided',
      '--format string': 'Pretty-print tasks using a Go template',
      '--no-resolve': 'Do not map IDs to Names',
      '--no-trunc': 'Do not truncate output',
      '-q, --quiet': 'Only display task IDs',
    },
  },
  rm: {
    about: 'Remove one or more services',
    use: 'SERVICE [SERVICE...]',
    args: [1],
    aliases: ['remove'],
  },
  rollback: {
    about: "Revert changes to a service's configuration",
    use: '[OPTIONS] SERVICE',
    args: [1, 1],
    flags: {
      '-d, --detach': 'Exit immediately instead of waiting for the service to converge',
      '-q, --quiet': 'Suppress progress output',
    },
  },
  scale: {
    about: 'Scale one or multiple replicated services',
    use: 'SERVICE=REPLICAS [SERVICE=REPLICAS...]',
    args: [1],
    flags: { '-d, --detach': 'Exit immediately instead of waiting for the service to converge' },
  },
  update: {
    about: 'Update a service',
    use: '[OPTIONS] SERVICE',
    args: [1, 1],
    flags: () => import('./update.ts'),
  },
};
