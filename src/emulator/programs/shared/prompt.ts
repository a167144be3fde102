import type { Process } from '../../host/index.ts';
import type { Co } from '../../sim/index.ts';

/** Reads one line of standard input, and no character after it. */
export function* readLine({ stdin }: Process): Co<string> {
  let text = '';
  for (let next = yield* stdin.read(1); next !== '' && next !== '\n'; next = yield* stdin.read(1)) text += next;
  return text;
}

/** Asks for a password, and reads it without showing the typed keys. */
export function* readSecret(self: Process, question: string): Co<string> {
  const { terminal } = self;
  yield* self.printError(question);
  if (terminal) terminal.echo = false;
  try {
    return yield* readLine(self);
  } finally {
    if (terminal) terminal.echo = true;
    yield* self.printError('\n');
  }
}

/** Asks a question of `rm -i` and the like. */
export function* confirmed(self: Process, question: string): Co<boolean> {
  yield* self.printError(question);
  return /^y/i.test(yield* readLine(self));
}
