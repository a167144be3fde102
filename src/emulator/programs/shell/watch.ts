import { cellWidth, type Process } from '../../host/index.ts';
import { second, type Co } from '../../sim/index.ts';
import { shellQuote } from '../../text/quote.ts';
import { strftime } from '../../text/strftime.ts';
import { Failure, program, readOptions } from '../shared/options.ts';

/** Runs a command and collects its output. */
function* capture(self: Process, command: string): Co<string> {
  const { reader, writer } = self.pipe();
  const child = self.spawn({ argv: ['sh', '-c', command], files: new Map([...self.files, [1, writer], [2, writer]]) });
  writer.close();
  const text = yield* self.readAll(reader);
  reader.close();
  yield* self.wait(child);
  return text;
}

/** Repeats a command on a cleared screen. */
export const main = program(function* (self) {
  const options = yield* readOptions(self, 'n|interval= t|no-title d|differences g|chgexit x|exec', {
    // Colors are always shown.
    inert: 'c|color',
    stop: true,
  });
  if (options.operands.length === 0) throw new Failure('usage: watch [-n seconds] command');
  const interval = options.value('n') ?? '2';
  const span = Math.max(0.1, Number(interval)) * second;
  if (Number.isNaN(span)) throw new Failure(`failed to parse argument: '${interval}'`);
  const command = options.operands.join(' ');
  const screen = self.stdout.terminal;
  if (screen) yield* self.print('\x1b[?1049h\x1b[H\x1b[2J');
  try {
    for (let before: string | undefined; ;) {
      const text = yield* capture(
        self,
        options.has('x') ? options.operands.map((word) => shellQuote(word)).join(' ') : command,
      );
      const title = `Every ${Number(interval).toFixed(1)}s: ${command}`;
      yield* self.print(frame(self, title, text, options.has('t'), options.has('d') ? before : undefined));
      if (options.has('g') && text !== (before ?? text)) return 0;
      before = text;
      yield* self.sleep(span);
    }
  } finally {
    if (screen) yield* self.print('\x1b[?1049l');
  }
});

/** One screen: the heading, and as much of the output as fits. What differs from `before` is highlighted. */
function frame(self: Process, title: string, text: string, bare: boolean, before = text): string {
  const { cols, rows } = self.stdout.terminal?.size ?? { cols: 80, rows: 24 };
  const right = `${self.space.hostname}: ${strftime('%a %b %e %H:%M:%S %Y', self.clock.now)}`;
  const room = Math.max(0, cols - right.length - 1);
  const left = cellWidth(title) > room ? `${title.slice(0, Math.max(0, room - 3))}...` : title;
  const head = bare ? [] : [left + ' '.repeat(Math.max(1, cols - cellWidth(left) - right.length)) + right, ''];
  const lines = [...head, ...text.replace(/\n$/, '').split('\n')].slice(0, rows);
  const old = [...head, ...before.split('\n')];
  const marked = (line: string, row: number): string =>
    line.replace(/./gu, (c, at: number) => ((old[row] ?? '').startsWith(c, at) ? c : `\x1b[7m${c}\x1b[27m`));
  return `\x1b[H${lines.map((line, row) => `${marked(clip(line, cols), row)}\x1b[K`).join('\n')}\x1b[J`;
}

function clip(line: string, cols: number): string {
  let [out, width] = ['', 0];
  for (const c of line) {
    width += cellWidth(c);
    if (width > cols) return out;
    out += c;
  }
  return out;
}
