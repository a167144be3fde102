import { utf8Length, type OpenFile } from '../../host/index.ts';
import type { Co } from '../../sim/index.ts';
import { isBusybox } from '../shared/busybox.ts';
import { eachInput } from '../shared/input.ts';
import { program, readOptions } from '../shared/options.ts';

/** Counts while the input arrives, because it may be longer than the memory. */
function* countAll(file: OpenFile, columns: readonly string[]): Co<Readonly<Record<string, number>>> {
  const all = { l: 0, w: 0, m: 0, c: 0, L: 0 };
  const wanted = new Set(columns);
  let inWord = false;
  let length = 0;
  for (let text = yield* file.read(); text !== ''; text = yield* file.read()) {
    if (wanted.has('c')) all.c += utf8Length(text);
    if (wanted.has('m')) for (const _ of text) all.m++;
    if (wanted.has('w')) {
      const words = text.split(/\s+/);
      all.w += words.filter((word) => word !== '').length - Number(inWord && words[0] !== '');
      inWord = words.at(-1) !== '';
    }
    if (!wanted.has('l') && !wanted.has('L')) continue;
    const lines = text.split('\n');
    all.l += lines.length - 1;
    lines.forEach((line, i) => {
      length = (i === 0 ? length : 0) + line.length;
      all.L = Math.max(all.L, length);
    });
  }
  return all;
}

/** Counts lines, words and bytes. */
export const main = program(function* (self, name) {
  const options = yield* readOptions(self, 'l|lines w|words c|bytes m|chars L|max-line-length');
  const order = ['l', 'w', 'm', 'c', 'L'] as const;
  const asked = order.filter((letter) => options.has(letter));
  const columns = asked.length > 0 ? asked : ['l', 'w', 'c'];
  const rows: { counts: number[]; label: string }[] = [];
  const status = yield* eachInput(self, name, options.operands, function* (file, path) {
    const all = yield* countAll(file, columns);
    rows.push({
      counts: columns.map((letter) => all[letter] ?? 0),
      label: options.operands.length > 0 ? ` ${path}` : '',
    });
  });
  if (options.operands.length > 1)
    rows.push({
      counts: columns.map((_, i) => rows.reduce((sum, row) => sum + (row.counts[i] ?? 0), 0)),
      label: ' total',
    });
  // A single column of one file is not padded; several columns of standard input are seven wide.
  const widest = Math.max(...rows.flatMap((row) => row.counts.map((n) => String(n).length)), 1);
  const width = rows.length === 1 && columns.length === 1 ? 1 : options.operands.length === 0 ? 7 : widest;
  // With BusyBox, each column is nine wide, unless there is only one number (recording 246).
  const room = isBusybox(self) && (columns.length > 1 || rows.length > 1) ? 9 : width;
  for (const row of rows)
    yield* self.print(`${row.counts.map((n) => String(n).padStart(room)).join(' ')}${row.label}\n`);
  return status;
});
