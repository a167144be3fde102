import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { lastRows, textFrom } from '../../../../src/ui/lab/terminal/screen/buffer-lines.ts';
import { Painter } from '../../../../src/ui/lab/terminal/screen/painter.ts';
import { TerminalModel } from '../../../../src/ui/lab/terminal/screen/terminal-model.ts';

const prompt = 'root@a:~# ';

/** A terminal with 120 columns, of which a pane shows fewer. */
function open(pane: number, { rows = 12, scrollback = 1000 } = {}) {
  const size = { cols: 120, rows, scrollback };
  const [model, shown] = [new TerminalModel(size), new TerminalModel(size)];
  const painter = new Painter(model.terminal);
  const display = shown.terminal;
  const write = (...pieces: string[]): void => {
    for (const piece of pieces) {
      model.write(piece.replaceAll('\n', '\r\n'));
      shown.write(painter.update(pane));
    }
  };
  return {
    model,
    painter,
    display,
    write,
    rows: () =>
      lastRows(display.buffer.active, Infinity)
        .split('\n')
        .map((row) => row.trimEnd()),
    cursor: () => [display.buffer.active.baseY + display.buffer.active.cursorY, display.buffer.active.cursorX],
  };
}

test('the display is reset before it is redrawn, but not for its first prompt', () => {
  const { model, painter } = open(30);
  model.write(prompt);
  painter.invalidate();
  const first = painter.update(30);
  painter.invalidate();
  expect(painter.update(30)).toBe(`\x1bc${first}`);
});

test('a typed line wraps between words, follows edits, and is copied as one line', () => {
  const { write, rows, cursor, display } = open(30);
  const command = 'docker service create --name 한글 --env A=/a/path/that/is/longer/than/a/row nginx';
  write(prompt, ...command.split(''));
  expect(rows()).toEqual([
    'root@a:~# docker service',
    'create --name 한글 --env A=/a/',
    'path/that/is/longer/than/a/row',
    ' nginx',
  ]);
  expect(cursor()).toEqual([3, 6]);
  expect(textFrom(display.buffer.active, 0)).toEqual([prompt + command]);
  write('\r\x1b[17C\x1b[Kps');
  expect([rows(), cursor()]).toEqual([['root@a:~# docker ps'], [0, 19]]);
});

test('a table keeps its rows, and repeats the errors that are out of sight', () => {
  const table = [
    'ID             NAME        CURRENT STATE           ERROR                       PORTS',
    '2w4upkd8gatq   web.1       Running 6 seconds ago',
    '6jqwruc1pqqt    \\_ web.1   Failed 9 seconds ago    "task: non-zero exit (1)"   *:80->80/tcp',
  ];
  const output = [...table.map((row) => `${row}\n`), 'Error response from daemon: no such service\n'];
  const [narrow, wide] = [open(40, { rows: 2 }), open(80)];
  for (const { write } of [narrow, wide]) write(...output);
  expect(narrow.rows()).toEqual([
    ...table,
    '  ERROR "task: non-zero exit (1)"',
    'Error response from daemon: no such',
    'service',
  ]);
  expect(wide.rows()).toEqual([...table, 'Error response from daemon: no such service']);
});

test('an error that would make its row wrap is only shown below it', () => {
  const [start, error] = ['6jqwruc1pqqt   web.1   Rejected 9 seconds ago   ', `"${'not found '.repeat(8)}"`];
  const { write, rows } = open(100);
  write(
    `ID             NAME    CURRENT STATE            ${'ERROR'.padEnd(error.length)}   PORTS\n${start}${error}   \n`,
  );
  expect(rows().slice(-2)).toEqual([start.trimEnd(), `  ERROR ${error}`]);
});

test('progress is redrawn in place when its lines wrap, and its bars shrink', () => {
  const { write, rows } = open(40);
  const redraw = (text: string): string => `\x1b[2A\x1b[2K\r${text}\r\x1b[2B`;
  write('1/1:\nverify: waiting\n');
  for (let turn = 0; turn < 3; turn++) write(redraw('1/1: no suitable node (scheduling constraints not satisfied)'));
  expect(rows()).toEqual(['1/1: no suitable node (scheduling', 'constraints not satisfied)', 'verify: waiting']);
  write(redraw(`1/1: starting  [${'='.repeat(25)}>${' '.repeat(25)}] `));
  expect(rows()).toEqual(['1/1: starting  [===========>           ]', 'verify: waiting']);
});

test('deeply nested JSON keeps its indentation when a line wraps', () => {
  const { write, rows } = open(50);
  const indent = ' '.repeat(20);
  write(`${indent}"NetworkID": "18oe5taqphuddqidrrmo1b2dw",\n${indent}"Addr": "10.0.0.5/24"\n`);
  expect(rows()).toEqual([`${indent}"NetworkID":`, '"18oe5taqphuddqidrrmo1b2dw",', `${indent}"Addr": "10.0.0.5/24"`]);
});

test('indentation never gets a row to itself', () => {
  const { write, rows } = open(40);
  const indent = ' '.repeat(24);
  write(`${indent}"com.docker.stack.namespace": "shop"\n`);
  expect(rows()).toEqual([`${indent}"com.docker.stac`, 'k.namespace": "shop"']);
});

test('colors and input modes reach the display, and a full-screen program leaves no trace', () => {
  const { write, rows, display } = open(30);
  write('\x1b[?2004h\x1b[1;36mroot\x1b[m\n', '\x1b[?1049h\x1b[Hpage one');
  expect([display.buffer.active.type, rows()]).toEqual(['alternate', ['page one']]);
  write('\x1b[?1049l');
  const cell = display.buffer.active.getLine(0)!.getCell(0)!;
  expect([rows(), cell.getFgColor(), cell.isBold() > 0]).toEqual([['root'], 6, true]);
  expect(display.modes.bracketedPasteMode).toBe(true);
});

test('finds the row of a command after both terminals have dropped old lines', () => {
  const { write, rows, model, painter, display } = open(20, { rows: 4, scrollback: 20 });
  const long = 'a line that takes two rows\n';
  write(...Array<string>(30).fill(long), prompt);
  model.mark();
  write('ls\n', ...Array<string>(6).fill(long));
  expect(rows()[painter.rowOf(model.lastCommand(), display.buffer.active.length)]).toBe(`${prompt}ls`);
});

test('painting piece by piece shows the same as painting once', async () => {
  const pieces = [
    'word ',
    '한글',
    'x'.repeat(50),
    '\n',
    '\n\n\n',
    '\r\x1b[K',
    '\x1b[H\x1b[2J',
    'AA   BB   ERROR\n',
    'a    b    ',
  ];
  await fc.assert(
    fc.property(fc.array(fc.constantFrom(...pieces), { minLength: 1, maxLength: 40, size: 'max' }), (output) => {
      const [stepwise, once] = [open(24, { rows: 8 }), open(24, { rows: 8 })];
      stepwise.write(...output);
      once.write(output.join(''));
      expect([stepwise.rows(), stepwise.cursor()]).toEqual([once.rows(), once.cursor()]);
    }),
  );
});
