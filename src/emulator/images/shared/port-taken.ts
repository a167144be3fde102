import { PortTaken, type Process, type Program } from '../../host/index.ts';

/** A server that finds its port taken says so in its own words, and ends with status 1. */
export const orTaken = (program: Program, words: (port: number, self: Process) => string): Program =>
  function* (self) {
    try {
      return yield* program(self);
    } catch (error) {
      if (!(error instanceof PortTaken)) throw error;
      yield* self.printError(words(error.port, self));
      return 1;
    }
  };
