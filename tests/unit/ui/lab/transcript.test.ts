import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { LabController } from '../../../../src/client/controller.ts';
import { LabStore } from '../../../../src/client/storage/lab-store.ts';
import { MemoryBackend } from '../../../../src/client/storage/memory.ts';
import { Terminals } from '../../../../src/client/terminals.ts';
import { headerOf } from '../../../../src/lab/index.ts';
import type { Screen } from '../../../../src/ui/lab/terminal/screen/screen.ts';
import { Transcript } from '../../../../src/ui/lab/terminal/transcript.ts';
import { ranAt } from '../../../../src/ui/lesson/goal/prediction-state.ts';
import { textScreen } from '../../../support/lesson-page/screen.ts';
import { StubEmulator } from '../../client/stub-emulator.ts';
import { node, service, task, view } from '../../lessons/views.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const prompt = 'root@a:~# ';

async function open() {
  const emulator = new StubEmulator();
  const header = headerOf({ hosts: [{ name: 'a', address: '192.168.99.101' }] }, 'transcript');
  const store = new LabStore(new MemoryBackend());
  const lab = new LabController({ header, name: 'transcript', connect: emulator.connect, store });
  const terminals = new Terminals<Screen>(lab);
  const transcript = new Transcript(lab, terminals);
  terminals.attach('a', textScreen());
  await lab.open();
  emulator.answer();

  const changeView = (idle = true): void =>
    emulator.tell({
      type: 'view',
      view: { ...lab.run!.view!, terminals: { 'tab:a': { host: 'a', running: '', idle, ignoresInput: false } } },
    });
  const print = (data: string): void => emulator.tell({ type: 'terminal.output', terminal: 'tab:a', data });
  print(prompt);
  changeView();
  return { emulator, lab, terminals, transcript, changeView, print };
}

it('records a command whose output comes after the screen was read', async () => {
  const { emulator, lab, terminals, transcript, changeView, print } = await open();
  terminals.runCommand('a', 'hostname');
  emulator.answer();
  // The view changes for another reason before the shell has answered.
  changeView();
  print(`hostname\r\na\r\n${prompt}`);
  vi.advanceTimersByTime(1000);
  expect(transcript.commands.value).toEqual([{ id: 1, host: 'a', command: 'hostname', output: 'a' }]);
  lab.close();
});

it.each([
  ['ssh b', 'root@b:~# ', { host: 'b' }, 'b'],
  ['docker exec -it web ash', '/ # ', { host: 'a', container: 'web' }, 'web'],
  ['docker exec -it web dash', '# ', { host: 'a', container: 'web' }, 'web'],
])('records commands while `%s` is still open', async (opener, innerPrompt, place, ranOn) => {
  const { emulator, lab, transcript, changeView, print } = await open();
  const command = { type: 'command', at: 0, terminal: 'tab:a', keys: '' } as const;
  emulator.tell({ ...command, id: 0, host: 'a', text: opener });
  print(`${opener}\r\n${innerPrompt}`);
  changeView(false);
  for (const id of [1, 2]) {
    emulator.tell({ ...command, id, ...place, text: `cat ${id}\n` });
    emulator.tell({ type: 'command.done', id, at: 0, exit: 0 });
    print(`cat ${id}\r\n# a comment\r\n${innerPrompt}`);
    vi.advanceTimersByTime(1000);
  }
  expect(transcript.commands.value).toEqual([
    { id: 1, idInLab: 0, host: 'a', command: opener, output: '' },
    { id: 2, idInLab: 1, host: 'a', ranOn, command: 'cat 1', output: '# a comment', exit: 0 },
    { id: 3, idInLab: 2, host: 'a', ranOn, command: 'cat 2', output: '# a comment', exit: 0 },
  ]);
  lab.close();
});

it.each([
  ['a', 'b', true],
  ['b', 'a', false],
])('judges where a command ran by the moment it was entered, if a task moves from %s to %s', async (from, to, ran) => {
  const { emulator, lab, transcript, print } = await open();
  const placeTask = (host: string): void => {
    const { swarm } = view({
      nodes: [node('a'), node('b')],
      services: [service('web')],
      tasks: [task('web', 1, host)],
    });
    emulator.tell({ type: 'view', view: { ...lab.run!.view!, swarm } });
  };
  placeTask(from);
  emulator.tell({ type: 'command', id: 0, at: 0, terminal: 'tab:a', keys: '', host: 'a', text: 'docker kill web' });
  placeTask(to);
  emulator.tell({ type: 'command.done', id: 0, at: 0, exit: 0 });
  print(`docker kill web\r\n${prompt}`);
  vi.advanceTimersByTime(1000);
  const [command] = transcript.commandsOfStep;
  expect(['@web', 'a', 'b'].map((place) => ranAt(command!, place))).toEqual([ran, true, false]);
  lab.close();
});
