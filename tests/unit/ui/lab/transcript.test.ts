import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { LabController } from '../../../../src/client/controller.ts';
import { LabStore } from '../../../../src/client/storage/lab-store.ts';
import { MemoryBackend } from '../../../../src/client/storage/memory.ts';
import { Terminals } from '../../../../src/client/terminals.ts';
import { headerOf, type View } from '../../../../src/lab/index.ts';
import type { Screen } from '../../../../src/ui/lab/terminal/screen.ts';
import { Transcript } from '../../../../src/ui/lab/terminal/transcript.ts';
import { textScreen } from '../../../lesson-page/screen.ts';
import { StubEmulator } from '../../client/stub-emulator.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

it('records a command whose output comes after the screen was read', async () => {
  const emulator = new StubEmulator();
  const header = headerOf({ hosts: [{ name: 'a', address: '192.168.99.101' }] }, 'transcript');
  const store = new LabStore(new MemoryBackend());
  const lab = new LabController({ header, name: 'transcript', connect: emulator.connect, store });
  const terminals = new Terminals<Screen>(lab);
  const transcript = new Transcript(lab, terminals);
  terminals.attach('a', textScreen());
  await lab.open();
  emulator.answer();

  const idle = { 'tab:a': { idle: true } } as unknown as View['terminals'];
  const changeView = (): void => emulator.tell({ type: 'view', view: { ...lab.run!.view!, terminals: idle } });
  const print = (data: string): void => emulator.tell({ type: 'terminal.output', terminal: 'tab:a', data });
  const prompt = 'root@a:~# ';
  print(prompt);
  changeView();
  terminals.runCommand('a', 'hostname');
  emulator.answer();
  // The view changes for another reason before the shell has answered.
  changeView();
  print(`hostname\r\na\r\n${prompt}`);
  vi.advanceTimersByTime(1000);
  expect(transcript.commands.value).toEqual([{ id: 1, host: 'a', command: 'hostname', output: 'a' }]);
  lab.close();
});
