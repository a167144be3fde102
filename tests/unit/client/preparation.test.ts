import { expect, it, onTestFinished, vi } from 'vitest';
import { LabController } from '../../../src/client/controller.ts';
import { LabStore } from '../../../src/client/storage/lab-store.ts';
import { MemoryBackend } from '../../../src/client/storage/memory.ts';
import { headerOf } from '../../../src/lab/index.ts';
import { StubEmulator } from './stub-emulator.ts';

const minute = 60_000_000;

it('times a command from its start, however far the lab has run ahead of a busy page', async () => {
  const emulator = new StubEmulator();
  const header = headerOf({ hosts: [{ name: 'a', address: '192.168.99.101' }] }, 'preparation');
  const store = new LabStore(new MemoryBackend());
  const lab = new LabController({ header, name: 'preparation', connect: emulator.connect, store });
  onTestFinished(() => lab.close());
  await lab.open();
  emulator.answer();
  const onFailure = vi.fn();
  lab.prepare(function* () {
    yield { type: 'send', input: { type: 'exec', id: 'endless', host: 'a', command: 'sleep inf' } };
  }, onFailure);

  emulator.tick(header.start + 60 * minute);
  emulator.answer();
  emulator.tick(header.start + 89 * minute);
  expect(onFailure).not.toHaveBeenCalled();
  emulator.tick(header.start + 91 * minute);
  expect(onFailure).toHaveBeenCalledOnce();
});
