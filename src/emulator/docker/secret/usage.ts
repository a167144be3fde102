import type { Specs } from '../command.ts';
import { inspectFlags, listFlags } from '../flags/formats.ts';

/** `docker secret`: its commands and their flags as Docker 28.2.2 has them. */
export const secretSpecs: Specs = {
  create: {
    about: 'Create a secret from a file or STDIN as content',
    use: '[OPTIONS] SECRET [file|-]',
    args: [1, 2],
    flags: {
      '-d, --driver string': 'Secret driver',
      '-l, --label list': 'Secret labels',
      '--template-driver string': 'Template driver',
    },
  },
  inspect: {
    about: 'Display detailed information on one or more secrets',
    use: '[OPTIONS] SECRET [SECRET...]',
    args: [1],
    flags: inspectFlags,
  },
  ls: {
    about: 'List secrets',
    use: '[OPTIONS]',
    args: [0, 0],
    aliases: ['list'],
    flags: listFlags,
  },
  rm: {
    about: 'Remove one or more secrets',
    use: 'SECRET [SECRET...]',
    args: [1],
    aliases: ['remove'],
  },
};
