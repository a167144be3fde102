import { Errno, signalNamed, signals } from '../../host/index.ts';
import { Failure, NotEmulated, program, readOptions } from '../shared/options.ts';
import { withSignal } from '../shared/processes.ts';

/** Sends signals to processes by number. */
export const main = program(function* (self) {
  // Negative numbers after the signal are process groups.
  const args = withSignal(self.argv.slice(1)).map((word) => word.replace(/^-\d/, ' $&'));
  const { operands: words, has, value } = yield* readOptions(self, 's|signal= l|list', { args });
  const name = value('s') ?? 'TERM';
  if (has('l')) {
    if (words.length > 0) throw new NotEmulated('-l with a signal');
    yield* self.print(`${signals.map((signal) => signal.slice(3)).join(' ')}\n`);
    return 0;
  }
  const probe = name === '0';
  const signal = signalNamed(name);
  if (!signal && !probe) throw new Failure(`unknown signal ${name}`);
  if (words.length === 0) throw new Failure('not enough arguments');
  let status = 0;
  for (const word of words) {
    try {
      if (signal) self.kill(Number(word), signal);
      else if (!self.space.processes.has(Number(word))) throw new Errno('ESRCH');
    } catch (error) {
      if (!(error instanceof Errno)) throw error;
      yield* self.printError(`kill: (${word}): ${error.message}\n`);
      status = 1;
    }
  }
  return status;
});
