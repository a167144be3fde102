// @module-tag slow
import { afterAll, expect, test } from 'vitest';
import { Terminals } from '../../../../src/client/terminals.ts';
import { terminalOf } from '../../../../src/lab/script/tabs.ts';
import { CommandQueue } from '../../../../src/ui/lab/terminal/command-queue.ts';
import type { Screen } from '../../../../src/ui/lab/terminal/screen/screen.ts';
import { readLessonFolder } from '../../../../src/course/read/lesson-folder.ts';
import { MemoryFolder } from '../../../../src/course/files/memory-folder.ts';
import { fullBuilder } from '../../../../src/lessons/formats/full-builder.ts';
import { eventually, Page, stopEmulator } from '../../../support/lesson-page/page.ts';

afterAll(stopEmulator);

const { data } = readLessonFolder(new MemoryFolder('notes', [['en.md', '~~~sh\ndocker node ls\n~~~']]), { number: 1 });
const echo = 'echo late$((1+1))';

async function open() {
  const page = new Page(fullBuilder().lesson(data));
  const queue = new CommandQueue(page.lab, page.terminals);
  await page.reaches('notes');
  page.lab.time.setSpeed(10);
  const add = (...lines: string[]): void => lines.forEach((line) => queue.add({ host: page.host, line }));
  const prints = (text: string, host?: string): Promise<void> =>
    eventually(() => expect(page.printed(host)).toContain(text));
  return { page, queue, add, prints };
}

test.each([
  'docker service create --name web nginx',
  'ssh -o StrictHostKeyChecking=no swarm-worker1',
  'docker run -it alpine sh',
  "cat > a <<'EOF'\nb\nEOF",
])('a command is typed only at the prompt after %j', async (first) => {
  const { page, add, prints } = await open();
  add(first, 'sleep 2', echo);
  await prints('late2');
  expect(page.printed().match(/.*echo late/g)).toEqual([expect.stringMatching(/[#$] echo late$/)]);
});

test('a command waits behind watch until Ctrl+C, but not on another host', async () => {
  const { page, queue, add, prints } = await open();
  add('watch docker ps', echo);
  await prints('Every 2.0s');
  queue.add({ host: 'swarm-worker1', line: echo });
  await prints('late2', 'swarm-worker1');
  expect(queue.waitingOn(page.host)).toMatchObject([{ line: echo }]);
  page.terminals.type(page.host, '\x03');
  await prints('late2');
  expect(page.terminals.active).toBe('swarm-worker1');
});

test('only a raw line answers a question', async () => {
  const { page, queue, add, prints } = await open();
  add('docker system prune');
  await prints('[y/N]');
  add(echo);
  expect(queue.waitingOn(page.host)).toHaveLength(1);
  queue.cancel(page.host);
  queue.add({ host: page.host, line: 'y', isRaw: true });
  await prints('Total reclaimed');
});

test('a raw line waits for a program whose output only looks like a question', async () => {
  const { page, queue, add, prints } = await open();
  add("printf '[%s]' 50; sleep 1d");
  await prints('[50]');
  await eventually(() => expect(queue.ignoresInput(page.host)).toBe(true));
  queue.add({ host: page.host, line: echo, isRaw: true });
  expect(queue.waitingOn(page.host)).toHaveLength(1);
  page.terminals.type(page.host, '\x03');
  await prints('late2');
});

test('a command replaces a half-typed line', async () => {
  const { page, add, prints } = await open();
  page.terminals.type(page.host, 'docker no');
  await prints('docker no');
  add(echo);
  await prints('\nlate2');
});

test.each([
  ['a half-typed line', 'docker no', 'docker no', '\x03'],
  ['a program', 'cat\r', 'cat\n', '\x04'],
  ['ssh', 'ssh -o StrictHostKeyChecking=no swarm-worker1\r', 'root@swarm-worker1', 'exit\r'],
  ['a container', 'docker run -it alpine sh\r', '/ # ', 'exit\r'],
])('a draft waits for the end of %s, and is not run', async (_, keys, shown, end) => {
  const { page, queue, prints } = await open();
  page.terminals.type(page.host, keys);
  await prints(shown);
  queue.add({ host: page.host, line: echo, isDraft: true });
  expect(queue.waitingOn(page.host)).toHaveLength(1);
  page.terminals.type(page.host, end);
  await eventually(() => expect(page.printed().split('\n').at(-1)).toBe(`root@${page.host}:~# ${echo}`));
});

test("a draft replaces an earlier one in a phone's field, but not the learner's own text", async () => {
  const { page, queue, prints } = await open();
  await prints('# ');
  let text = '';
  queue.field = { isUsed: () => true, read: () => text, write: (line) => (text = line) };
  for (const line of ['docker ps', 'docker info']) {
    queue.add({ host: page.host, line, isDraft: true });
    await eventually(() => expect(text).toBe(line));
  }
  text += ' | gr';
  queue.add({ host: page.host, line: echo, isDraft: true });
  expect([text, page.printed()]).toEqual(['docker info | gr', expect.not.stringContaining('docker')]);
  text = '';
  await eventually(() => expect(text).toBe(echo));
});

test('going back drops the waiting commands, and a new one continues from there', async () => {
  const { page, queue, add, prints } = await open();
  add('watch docker ps', echo);
  await prints('Every 2.0s');
  const { now } = page.lab.run!;
  await eventually(() => expect(page.lab.run!.now).toBeGreaterThan(now + 2_000_000));
  page.lab.requests.seek(now + 1_000_000);
  await eventually(() => expect(page.lab.phase.is).toBe('past'));
  expect(queue.waitingOn(page.host)).toEqual([]);
  add(echo);
  expect([page.lab.phase.is, queue.waitingOn(page.host).length]).toEqual(['live', 1]);
});

test("an echo that trickles in through ssh isn't taken for a free prompt", async () => {
  const { page, queue, add, prints } = await open();
  add('ssh -o StrictHostKeyChecking=no swarm-worker1');
  await prints('root@swarm-worker1');
  const run = page.lab.run!;
  const terminal = `tab:${page.host}`;
  add('sleep 2', echo);
  run.emit('line', { at: run.now, seq: 0, input: { type: 'terminal.input', terminal, data: 'sleep 2\r' } });
  run.receive({ type: 'terminal.output', terminal, data: 'sle' });
  run.receive({ type: 'clock', now: run.now, rate: 10, events: run.events });
  expect(queue.waitingOn(page.host)).toMatchObject([{ line: echo }]);
});

test('a command with a token waits for the swarm, and lets others pass', async () => {
  const page = new Page(fullBuilder().lesson({ ...data, start: 'T3' }));
  const queue = new CommandQueue(page.lab, page.terminals);
  await page.reaches('notes');
  const host = 'swarm-worker1';
  queue.add({ host, line: 'docker swarm join --token {worker-token} swarm-manager:2377' });
  queue.add({ host, line: echo });
  await eventually(() => expect(page.printed(host)).toContain('late2'));
  expect(page.printed(host)).not.toContain('token');
  queue.add({ host: page.host, line: 'docker swarm init --advertise-addr eth0' });
  await eventually(() => expect(page.printed(host)).toContain('joined a swarm'));
});

test("a terminal whose screen isn't there yet opens at the size of the others", async () => {
  const { page } = await open();
  const terminals = new Terminals<Screen>(page.lab);
  terminals.attach(page.host, { ...page.terminals.screenOf(page.host)!, size: () => ({ cols: 180, rows: 30 }) });
  new CommandQueue(page.lab, terminals).add({ host: 'swarm-worker1', line: echo });
  expect(page.lab.run!.sizeOf(terminalOf('swarm-worker1'))).toMatchObject({ cols: 180 });
});
