import type { Process } from '../../host/index.ts';
import { Channel, type Co } from '../../sim/index.ts';
import { launch } from '../shared/launch.ts';
import { Failure, program, readOptions } from '../shared/options.ts';

function* runAndWait(self: Process, name: string, argv: readonly string[]): Co<number> {
  const child = yield* launch(self, name, argv);
  return typeof child === 'number' ? child : (yield* self.wait(child)).code;
}

/** Splits xargs's input at blanks, except where they are quoted. */
function splitWords(text: string): string[] {
  return [...text.matchAll(/(?:[^\s'"\\]|\\[^]|'[^']*'|"[^"]*")+/g)].map((m) =>
    m[0].replace(
      /\\([^])|'([^']*)'|"([^"]*)"/g,
      (_, ...quoted: (string | undefined)[]) => quoted.slice(0, 3).find((part) => part !== undefined) ?? '',
    ),
  );
}

/** Runs a command with arguments from its input. */
export const main = program(function* (self, name) {
  const options = yield* readOptions(
    self,
    'n|max-args= L= I= i|replace=? 0|null d|delimiter= r|no-run-if-empty P|max-procs= t|verbose a|arg-file=',
    { stop: true },
  );
  const text = yield* self.readAll(options.has('a') ? yield* self.open(options.value('a')!, 'r') : self.stdin);
  const command = options.operands.length > 0 ? options.operands : ['echo'];
  const mark = options.value('I') ?? (options.has('i') ? options.value('i') || '{}' : undefined);
  const separator = options.has('0') ? '\0' : options.value('d')?.replace('\\n', '\n').replace('\\t', '\t');
  const lines = text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '');
  const byLine = mark !== undefined || options.has('L');
  const items =
    separator === undefined
      ? byLine
        ? lines
        : splitWords(text)
      : text
          .replace(new RegExp(`${separator === '\0' ? '\\0' : '\\n'}$`), '')
          .split(separator)
          .filter((item) => item !== '');
  const size = Number(options.value('n') ?? options.value('L') ?? Infinity);
  if (!(size >= 1))
    throw new Failure(
      `invalid number "${options.value('n') ?? options.value('L')}" for -${options.last('n', 'L')} option`,
    );
  const batches: string[][] = [];
  if (mark !== undefined) for (const item of items) batches.push(command.map((word) => word.replaceAll(mark, item)));
  else {
    for (let i = 0; i < items.length; i += size) {
      const part = items.slice(i, Math.min(items.length, i + size));
      batches.push([...command, ...(options.has('L') ? part.flatMap(splitWords) : part)]);
    }
    if (items.length === 0 && !options.has('r')) batches.push([...command]);
  }
  let status = 0;
  function* work(): Co<void> {
    for (let argv = batches.shift(); argv && status <= 123; argv = batches.shift()) {
      if (options.has('t')) yield* self.printError(`${argv.join(' ')}\n`);
      const code = yield* runAndWait(self, name, argv);
      if (code === 255) yield* self.printError(`${name}: ${argv[0]}: exited with status 255; aborting\n`);
      if (code !== 0) status = Math.max(status, code === 126 || code === 127 ? code : code === 255 ? 124 : 123);
    }
  }
  const workers = Math.min(batches.length, Number(options.value('P') ?? 1) || Infinity);
  const done = new Channel<true>();
  function* helper(): Co<void> {
    try {
      yield* work();
    } finally {
      done.push(true);
    }
  }
  for (let i = 1; i < workers; i++) self.thread(helper());
  yield* work();
  for (let i = 1; i < workers; i++) yield* done.receive();
  return status;
});
