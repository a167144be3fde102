import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import {
  advanceTo,
  apply,
  createLab,
  headerOf,
  topologyOf,
  type FromLab,
  type Input,
  type View,
} from '../../../src/lab/index.ts';
import { catalogue, hub } from '../../../src/emulator/images/index.ts';
import { minute, second } from '../../../src/emulator/sim/index.ts';
import { LabSession } from '../../../src/lab/run/session.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

it('stops time after a command if requested, with all its results in the view', async () => {
  let view: View | undefined;
  let now = 0;
  let seen: string | undefined;
  const session = new LabSession({ images: catalogue(), hub }, (message: FromLab) => {
    if (message.type === 'view') view = message.view;
    if (message.type === 'patch') view = apply(view!, message.patches);
    if (message.type === 'clock') now = message.now;
    if (message.type === 'exec.done') {
      const nodes = Object.values(view!.swarm!.nodes);
      seen = nodes.find(({ hostname }) => hostname === hosts[1]!.name)!.availability;
    }
  });
  const header = headerOf(topologyOf({ nodes: 2, managers: 1, swarm: true }), 'session');
  const { hosts } = header.topology;
  session.receive({ type: 'create', header });
  session.receive({ type: 'rate', rate: 1000, stopAfterExec: true });
  const command = `docker node update --availability drain ${hosts[1]!.name}`;
  session.receive({ type: 'input', input: { type: 'exec', id: 'drain', host: hosts[0]!.name, command } });
  // The command first loads its code, which takes real time.
  await vi.waitFor(() => expect(seen).toBeDefined(), 120_000);
  expect(seen).toBe('drain');
  const stoppedAt = now;
  await vi.advanceTimersByTimeAsync(500);
  expect(now).toBe(stoppedAt);
  // These take no time, and the page's next message may be late.
  session.receive({ type: 'input', input: { type: 'file.write', host: hosts[0]!.name, path: '/root/a', content: '' } });
  session.receive({ type: 'input', input: { type: 'mark', name: 'step one' } });
  await vi.advanceTimersByTimeAsync(500);
  expect(now).toBe(stoppedAt);
  session.receive({ type: 'rate', rate: 1 });
  await vi.advanceTimersByTimeAsync(500);
  expect(now).toBeGreaterThan(stoppedAt);
  session.receive({ type: 'rate', rate: 0 });
});

it('lists the content of directories, and nothing for other paths', () => {
  const answers: FromLab[] = [];
  const session = new LabSession({ images: catalogue(), hub }, (message) => {
    if (message.type === 'folder') answers.push(message);
  });
  session.receive({ type: 'create', header: headerOf(topologyOf({ nodes: 1, managers: 1, swarm: false }), 'folders') });
  const host = 'swarm-manager';
  session.receive({ type: 'input', input: { type: 'file.write', host, path: '/srv/app/stack.yml', content: '' } });
  session.receive({ type: 'input', input: { type: 'file.write', host, path: '/srv/note.txt', content: '' } });
  for (const path of ['/srv', '/srv/app', '/srv/note.txt', '/none'])
    session.receive({ type: 'folder.get', host, path });
  expect(answers).toEqual([
    { type: 'folder', host, path: '/srv', names: ['app/', 'note.txt'] },
    { type: 'folder', host, path: '/srv/app', names: ['stack.yml'] },
    { type: 'folder', host, path: '/srv/note.txt', names: undefined },
    { type: 'folder', host, path: '/none', names: undefined },
  ]);
});

it('replays, advances and follows to the end, also where time stops after a command', async () => {
  const told: FromLab[] = [];
  const session = new LabSession({ images: catalogue(), hub }, (message: FromLab) => void told.push(message));
  const header = headerOf(topologyOf({ nodes: 1, managers: 1, swarm: true }), 'session');
  const host = 'swarm-manager';
  const second = 1_000_000;
  const lines = ['hostname', 'docker node ls', 'date'].map((command, seq) => ({
    at: header.start + seq * second,
    seq,
    input: { type: 'exec', id: command, host, command } as const,
  }));
  const done = (): string[] => told.flatMap((message) => (message.type === 'exec.done' ? message.id : []));
  const now = (): number => told.findLast((message) => message.type === 'clock')?.now ?? 0;
  const reaches = (at: number): Promise<void> => vi.waitFor(() => expect(now()).toBeGreaterThanOrEqual(at), 120_000);

  // The page was preparing a step when it found the saved lab, and replaces the new one.
  session.receive({ type: 'create', header });
  session.receive({ type: 'rate', rate: 1000, stopAfterExec: true });
  const end = header.start + 5 * second;
  session.receive({ type: 'replay', script: { header, lines: lines.slice(0, 2) }, until: end });
  await reaches(end);
  expect(done()).toEqual(['hostname', 'docker node ls']);

  session.receive({ type: 'input', input: { type: 'exec', id: 'pwd', host, command: 'pwd' } });
  session.receive({ type: 'advance', until: end + minute });
  await reaches(end + minute);
  expect(done()).toContain('pwd');

  const late = { ...lines[2]!, at: end + minute + second };
  session.receive({ type: 'follow', lines: [late], until: late.at + minute });
  await reaches(late.at + minute);
  expect(done()).toContain('date');
  session.receive({ type: 'rate', rate: 0 });
});

it('reports that it has reached an instant only after all events of that instant', async () => {
  const header = headerOf(topologyOf({ nodes: 1, managers: 1, swarm: false }), 'arrival');
  const first = createLab(header);
  const open: Input = { type: 'terminal.open', terminal: 't', host: 'swarm-manager', cols: 80, rows: 24 };
  first.input(open);
  await advanceTo(first, first.now + second);
  first.input({ type: 'terminal.input', terminal: 't', data: 'echo one$((1+1))\r' });
  await advanceTo(first, first.now + second);
  const until = first.script().lines.at(-1)!.at;

  let printed = '';
  let early: string | undefined;
  const session = new LabSession({ images: catalogue(), hub }, (message) => {
    if (message.type === 'terminal.output') printed += message.data;
    if (message.type === 'clock' && message.now >= until) early ??= printed;
  });
  // The machine is so slow that each slice ends after one event.
  let passed = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => (passed += 10));
  session.receive({ type: 'replay', script: first.script(), until });
  await vi.waitFor(() => expect(early).toBeDefined(), 120_000);
  vi.restoreAllMocks();
  session.receive({ type: 'rate', rate: 0 });
  expect(early).toContain('one2');
});

it('waits for a page that has fallen behind its output, and goes on when the page has caught up', async () => {
  let characters = 0;
  const session = new LabSession({ images: catalogue(), hub }, (message) => {
    if (message.type === 'terminal.output') characters += message.data.length;
  });
  const header = headerOf(topologyOf({ nodes: 1, managers: 1, swarm: false }), 'session');
  const host = header.topology.hosts[0]!.name;
  session.receive({ type: 'create', header });
  session.receive({ type: 'output.shown', characters: 0 });
  session.receive({ type: 'input', input: { type: 'terminal.open', terminal: 't', host, cols: 80, rows: 24 } });
  session.receive({ type: 'input', input: { type: 'terminal.input', terminal: 't', data: 'yes\r' } });
  await vi.waitFor(() => expect(characters).toBeGreaterThan(50_000), 120_000);
  const sent = characters;
  await vi.advanceTimersByTimeAsync(200);
  expect(characters).toBe(sent);
  session.receive({ type: 'output.shown', characters });
  await vi.advanceTimersByTimeAsync(200);
  expect(characters).toBeGreaterThan(sent);
  session.close();
});
