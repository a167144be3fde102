import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { LabController } from '../../../src/client/controller.ts';
import type { CrashNote } from '../../../src/client/crash-guard.ts';
import { LabStore } from '../../../src/client/storage/lab-store.ts';
import { MemoryBackend } from '../../../src/client/storage/memory.ts';
import { Timeline } from '../../../src/client/timeline.ts';
import { headerOf, type ScriptLine } from '../../../src/lab/index.ts';
import { StubEmulator } from './stub-emulator.ts';

const header = headerOf({ hosts: [{ name: 'a', address: '192.168.99.101' }] }, 'guard');
const lines = ['touch a', 'bomb &', 'ls', 'pwd'].map((command, seq): ScriptLine => ({
  at: header.start + 1000 * (seq + 1),
  seq,
  input: { type: 'terminal.input', terminal: 'tab:a', data: `${command}\r` },
}));
const start = { header, lines, now: header.start + 9000 };

let note: CrashNote | undefined;
beforeEach(() => {
  vi.useFakeTimers();
  note = undefined;
});
afterEach(() => void vi.useRealTimers());

/** Opens the lab in a new page of the same tab. */
async function open() {
  const emulator = new StubEmulator();
  const crashNotes = { read: () => note, write: (next: CrashNote | undefined) => void (note = next) };
  const store = new LabStore(new MemoryBackend());
  const lab = new LabController({ header, name: 'lab', connect: emulator.connect, store, start, crashNotes });
  const timeline = new Timeline(lab);
  await lab.open();
  emulator.answer();
  return { emulator, lab, timeline };
}

it('offers the command that a hanging replay was working for, although later ones were typed ahead', async () => {
  const { emulator, lab, timeline } = await open();
  emulator.tell({ type: 'suspect', suspect: { line: 2, command: 'bomb &' } });
  vi.advanceTimersByTime(7000);
  expect(lab.watchdog.isSilent.value).toBe(true);
  expect(timeline.culprit()).toMatchObject({ text: 'bomb &', more: 2 });
  timeline.undo(timeline.culprit());
  expect(lab.lines).toEqual(lines.slice(0, 1));
});

it('holds back a lab whose page died, until the learner goes back or tries again', async () => {
  (await open()).emulator.tell({ type: 'suspect', suspect: { line: 1, command: 'bomb &' } });
  const { lab, timeline, emulator } = await open();
  expect(lab.phase).toEqual({ is: 'failed', failure: { kind: 'page-died' } });
  expect(lab.run?.view).toBeUndefined();
  expect(timeline.culprit()?.text).toBe('bomb &');
  lab.replaceEmulator();
  emulator.answer();
  for (const line of lines) emulator.play(line);
  emulator.tick(start.now);
  expect([lab.phase.is, lab.lines]).toEqual(['live', lines]);
});

it('opens a lab as usual after a page that closed in good order, or that ran it for a while', async () => {
  (await open()).lab.suspend();
  const { lab, emulator } = await open();
  expect(lab.phase.is).toBe('replaying');
  emulator.tick(start.now);
  vi.advanceTimersByTime(20_000);
  expect((await open()).lab.phase.is).toBe('replaying');
});
