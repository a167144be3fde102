// @module-tag slow
import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import { LabController } from '../../../src/client/controller.ts';
import { terminalOf } from '../../../src/lab/script/tabs.ts';
import { LabStore } from '../../../src/client/storage/lab-store.ts';
import { MemoryBackend } from '../../../src/client/storage/memory.ts';
import { Timeline } from '../../../src/client/timeline.ts';
import { headerOf, type Input } from '../../../src/lab/index.ts';
import { connect, stopEmulator } from '../../support/lesson-page/page.ts';

/* What undo takes back, with real shells. */

afterAll(stopEmulator);

const header = headerOf({ hosts: ['a', 'b'].map((name, i) => ({ name, address: `192.168.99.${101 + i}` })) }, 'undo');
const second = 1_000_000;
const until = (condition: () => boolean): Promise<unknown> => vi.waitUntil(condition, { timeout: 60_000, interval: 1 });

/** Keys for host `a`, another input, or a number of seconds to wait. */
type Action = string | Input | number;
const onB = (data: string): Input => ({ type: 'terminal.input', terminal: terminalOf('b'), data });
const powerOff = (host: string): Input => ({ type: 'power', host, on: false });
const paste = (text: string): string => `\x1b[200~${text}\x1b[201~`;

/** A paused lab, in which two seconds pass after each input. */
class Session {
  readonly lab: LabController;
  readonly timeline: Timeline;

  constructor(store = new LabStore(new MemoryBackend())) {
    this.lab = new LabController({ header, name: 'undo', connect, store });
    this.timeline = new Timeline(this.lab);
    this.lab.time.setPaused(true);
    void this.lab.open();
    onTestFinished(() => this.lab.close());
  }

  async do(...actions: Action[]): Promise<void> {
    const { lab } = this;
    await until(() => lab.isReady);
    for (const action of actions) {
      if (typeof action === 'string') lab.send({ type: 'terminal.input', terminal: terminalOf('a'), data: action });
      else if (typeof action === 'object') lab.send(action);
      await until(() => !lab.queue.first && lab.run!.isInSync);
      const end = lab.run!.now + (typeof action === 'number' ? action : 2) * second;
      lab.advanceTo(end);
      await until(() => lab.clock.value?.now === end);
    }
  }

  /** Undoes, and returns what was undone and the last row of the terminal on `a`. */
  async undo(): Promise<[what: string, row: string]> {
    const { text, more } = this.timeline.undo()!;
    await this.do(0.1);
    const row = this.lab.run!.outputOf(terminalOf('a')).split('\n').at(-1)!;
    return [more > 0 ? `${text} +${more}` : text, row.replaceAll(/\x1b\[[?\d;]*\w|\r/g, '').trim()];
  }
}

async function open(store?: LabStore): Promise<Session> {
  const session = new Session(store);
  const size = { cols: 100, rows: 24 };
  await session.do(
    ...['a', 'b'].map((host): Input => ({ type: 'terminal.open', terminal: terminalOf(host), host, ...size })),
  );
  return session;
}

const prompt = 'root@a:~#';

test.each<[string, Action[], string[]]>([
  ['Ctrl-C', ['sleep 1h\r', '\x03'], ['sleep 1h']],
  ['Ctrl-Z', ['sleep 1h\r', '\x1a'], ['sleep 1h']],
  ['text and Ctrl-D', ['cat\r', 'ls\r', '\x04', 'ls\r'], ['ls', 'cat']],
  ['an answer', ['docker system prune\r', 'y', '\r', 'pwd\r'], ['pwd', 'docker system prune']],
  ['a single key', ['read -n 1\r', 'q', 'l', 's\r'], ['ls', 'read -n 1']],
  ['a password', ['read -s password\r', 'hunter2\r'], ['read -s password']],
  ['a here-document', ['cat <<E\r', 'one\r', 'E\r'], ['cat <<E one E']],
  ['a continuation line', ['echo \\\r', 'one\r'], ['echo one']],
  ['a half-entered command', ['pwd\r', 'for i in 1\r', 'do\r'], ['for i in 1 do', 'pwd']],
  ['a cancelled command', ['pwd\r', 'echo "\r', 'ls\r', '\x03', 'ls\r'], ['ls', 'echo " ls', 'pwd']],
  ['Ctrl-C and Enter at an empty prompt', ['pwd\r', '\x03', '\r'], ['pwd']],
  ['a command that is still running', ['sleep 1h\r', '\r', 'ls\r'], ['sleep 1h']],
  ['a command that is typed again after Ctrl-C', ['sleep 1h\r', 'ls\r', '\x03', 'ls\r'], ['ls', 'sleep 1h']],
  ['commands that are typed ahead', ['sleep 9\r', 'ls\r', 'pwx\x7fd\r', 'ls\r', 9], ['ls', 'pwd', 'ls', 'sleep 9']],
  ['a command that is partly typed ahead', ['sleep 3\r', 'pw', 'd\r'], ['pwd', 'sleep 3']],
  ['history and completion', ['hostn\t\r', '\x1b[A', '\r'], ['hostname', 'hostname']],
  ['several commands in one input', ['pwd\r', 'ls\rid\r'], ['ls; id', 'pwd']],
  ['a paste whose last line waits for Enter', ['pwd\r', paste('ls\rid'), ' -u\r'], ['ls; id -u', 'pwd']],
  ['a fault before Ctrl-C', ['pwd\r', 'sleep 1h\r', powerOff('b'), '\x03'], ['sleep 1h +1', 'pwd']],
  ['another terminal before Ctrl-C', ['sleep 1h\r', onB('ls\r'), '\x03', onB('id\r')], ['id', 'sleep 1h +1']],
])('undo returns to an empty prompt after %s', async (_, actions, undone) => {
  const session = await open();
  await session.do(...actions);
  for (const what of undone) expect(await session.undo()).toEqual([what, prompt]);
  expect(session.timeline.undoTarget()).toBeUndefined();
});

test.each([
  ['ssh b', 'root@b:~#', 'exit\r'],
  ['docker run -it alpine sh', '/ #', '\x04'],
  ['docker exec -it web sh', '#', 'exit\r'],
])('each command inside `%s` is undone separately', async (shell, inner, leave) => {
  const session = await open();
  await session.do('docker run -d --name web nginx\r', 10, `${shell}\r`, 10, 'pwd\r', 'sleep 1h\r', '\x03', leave);
  for (const what of ['exit', 'sleep 1h', 'pwd']) expect(await session.undo()).toEqual([what, inner]);
  expect(await session.undo()).toEqual([shell, prompt]);
});

test('a command keeps running while later commands and faults are undone', async () => {
  const session = await open();
  await session.do('sleep 1h\r', onB('ls\r'), powerOff('a'));
  for (const what of ['power.off', 'ls']) expect((await session.undo())[0]).toBe(what);
  expect(session.lab.run!.view!.terminals[terminalOf('a')]).toMatchObject({ running: 'sleep 1h' });
});

test('a reopened lab is undone in the same way, and keeps a copy if more than one thing is undone', async () => {
  const store = new LabStore(new MemoryBackend());
  const first = await open(store);
  await first.do('pwd\r', 'cat\r', onB('ls\r'), 'text\r', '\x04');
  const { lines } = first.lab;
  await first.lab.save();
  first.lab.close();

  const session = new Session(store);
  await session.do();
  expect(await session.undo()).toEqual(['cat +1', prompt]);
  await session.lab.save();
  expect(session.timeline.earlierLabs.map(({ lab }) => lab.lines)).toEqual([lines]);
  expect(session.timeline.undone.value?.text).toBe('cat');
  await session.do('l');
  expect(session.timeline.undone.value).toBeUndefined();
});

test('the timeline keeps its commands while it shows the past', async () => {
  const session = await open();
  await session.do('cat\r', 'text\r', '\x04');
  session.timeline.goTo(header.start + second);
  await until(() => session.lab.phase.is === 'past');
  expect(session.timeline.marks().map(({ text }) => text)).toEqual(['cat']);
});
