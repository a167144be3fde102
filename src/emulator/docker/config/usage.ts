import type { Specs } from '../command.ts';
import { inspectFlags, listFlags } from '../flags/formats.ts';

/** `docker config`: its commands and their flags as Docker 28.2.2 has them. */
export const configSpecs: Specs = {
  create: {
    about: 'Create a config from a file or STDIN',
    use: '[OPTIONS] CONFIG file|-',
    args: [2, 2],
    flags: {
      '-l, --label list': 'Config labels',
      '--template-driver string': 'Template driver',
    },
  },
  inspect: {
    about: 'Display detailed information on one or more configs',
    use: '[OPTIONS] CONFIG [CONFIG...]',
    args: [1],
    flags: inspectFlags,
  },
  ls: {
    about: 'List configs',
    use: '[OPTIONS]',
    args: [0, 0],
    aliases: ['list'],
    flags: listFlags,
  },
  rm: {
    about: 'Remove one or more configs',
    use: 'CONFIG [CONFIG...]',
    args: [1],
    aliases: ['remove'],
  },
};
