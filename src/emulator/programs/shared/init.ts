import { Errno, superviseChild, type Process, type Program } from '../../host/index.ts';
import { program, readOptions } from './options.ts';

/** Runs a command as a container's first process: forwards signals to it and ends with its status. */
export const init = (complaint: (command: string, why: string) => string, missing: number): Program =>
  program(function* (self) {
    // Orphans are always reaped, and the command's end is the end of all its children.
    const argv = (yield* readOptions(self, '', { inert: 's g c|single-child', stop: true })).operands;
    let child: Process;
    try {
      child = self.spawn({ argv });
    } catch (error) {
      if (!(error instanceof Errno)) throw error;
      yield* self.printError(complaint(argv[0] ?? '', error.message));
      return missing;
    }
    return yield* superviseChild(self, child);
  });
