import { expect, it } from 'vitest';
import { LabController } from '../../../src/client/controller.ts';
import { Scrollback } from '../../../src/client/scrollback.ts';
import { LabStore } from '../../../src/client/storage/lab-store.ts';
import { MemoryBackend } from '../../../src/client/storage/memory.ts';
import { Terminals } from '../../../src/client/terminals.ts';
import { headerOf } from '../../../src/lab/index.ts';
import { textScreen } from '../../support/lesson-page/screen.ts';
import { StubEmulator } from './stub-emulator.ts';

const terminal = 'tab:a';

it.each([
  ['read-only', 60],
  ['live', undefined],
])('shows earlier output at the width that it was printed for, in a %s lab', async (kind, finalWidth) => {
  const emulator = new StubEmulator();
  const header = headerOf({ hosts: [{ name: 'a', address: '192.168.99.101' }] }, 'widths');
  const store = new LabStore(new MemoryBackend());
  const isReadOnly = kind === 'read-only';
  const lab = new LabController({ header, name: 'widths', connect: emulator.connect, store, isReadOnly });
  const terminals = new Terminals(lab);
  await lab.open();
  emulator.answer();
  const at = header.start;
  emulator.play({ at, seq: 0, input: { type: 'terminal.open', terminal, host: 'a', cols: 180, rows: 24 } });
  emulator.tell({ type: 'terminal.output', terminal, data: 'wide' });
  emulator.play({ at, seq: 1, input: { type: 'terminal.resize', terminal, cols: 60, rows: 24 } });
  emulator.tell({ type: 'terminal.output', terminal, data: 'narrow' });

  let width: number | undefined;
  const written: unknown[] = [];
  terminals.attach('a', {
    ...textScreen(),
    setColumns: (cols) => void (width = cols),
    write: (data) => void written.push([data, width]),
  });
  emulator.tell({ type: 'terminal.output', terminal, data: 'new' });
  expect(written).toEqual([
    ['wide', 180],
    ['narrow', 60],
    ['new', finalWidth],
  ]);
  lab.close();
});

it('keeps the end of a long output, with its widths', () => {
  const scrollback = new Scrollback();
  scrollback.add('a'.repeat(150_000), 80);
  scrollback.add('b'.repeat(150_000), 90);
  scrollback.add('c'.repeat(150_000), 100);
  expect(scrollback.parts.map(({ cols, text }) => [cols, text.length])).toEqual([
    [90, 50_000],
    [100, 150_000],
  ]);
});
