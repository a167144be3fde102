import { waitForReplacement } from '../../bash/process.ts';
import { launch } from '../shared/launch.ts';
import { Failure, program, readOptions } from '../shared/options.ts';

/** Runs a command that survives the terminal. */
export const main = program(function* (self, name) {
  const argv = (yield* readOptions(self, '', { stop: true, status: 125 })).operands;
  if (argv.length === 0) throw new Failure("missing operand\nTry 'nohup --help' for more information.", 125);
  self.trap('SIGHUP', 'ignore');
  const files = new Map(self.files);
  if (self.stdout.terminal) {
    yield* self.printError("nohup: ignoring input and appending output to 'nohup.out'\n");
    const out = yield* self.open('nohup.out', 'a');
    files.set(1, out);
    if (self.stderr.terminal) files.set(2, out);
  }
  const child = yield* launch(self, name, argv, { files });
  return typeof child === 'number' ? child : (yield* waitForReplacement(self, child)).code;
});
