import type { Program } from '../../host/index.ts';

/** The help of a program whose real help is not emulated. */
export const helpText = (program: string): string =>
  `Usage: ${program} [OPTIONS]\nThe full help of ${program} is not emulated by Swarmbox: see the program's own documentation.\n`;

/**
 * Makes an interpreter or its package manager answer a request for help. Only the first argument counts, since later
 * ones may be meant for a script.
 *
 * @param hasCommands whether `help` is a command too, rather than the name of a script
 */
export const helping = (program: Program, hasCommands = false): Program =>
  function* (self) {
    const [path = '', first = ''] = self.argv;
    if (!/^(-h|--?help|-\?)$/.test(first) && !(hasCommands && first === 'help')) return yield* program(self);
    yield* self.print(helpText(path.slice(path.lastIndexOf('/') + 1)));
    return 0;
  };
