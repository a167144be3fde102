import { priorities } from '../../host/systemd/journal.ts';
import { Failure, program, readOptions } from '../shared/options.ts';

const aliases: Readonly<Record<string, string>> = { emerg: 'panic', err: 'error', warning: 'warn' };

/** Writes its arguments, or each line of its input, to the journal. */
export const main = program(function* (self) {
  // The journal always has the process ID.
  const options = yield* readOptions(self, 't|tag= p|priority=', { inert: 'i' });
  const level = options.value('p')?.replace(/^\w+\./, '') ?? 'notice';
  const priority = priorities.find((name, n) => [name, aliases[name], String(n)].includes(level));
  if (!priority) throw new Failure(`unknown priority name: ${level}`);
  const sender = { tag: options.value('t') ?? self.user.name, pid: self.hostPid };
  const write = (message: string): void => self.host.journal.write(sender, message, priority);
  let rest = options.operands.join(' ');
  if (options.operands.length === 0)
    for (let data = yield* self.stdin.read(); data !== ''; data = yield* self.stdin.read()) {
      const whole = (rest + data).split('\n');
      rest = whole.pop()!;
      whole.forEach(write);
      yield* self.hold(rest.length);
    }
  if (rest) write(rest);
  return 0;
});
