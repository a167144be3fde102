import { expect, test } from 'vitest';
import { moments, repeatedRequestId, undoTarget } from '../../../src/client/moments.ts';
import type { Input, ScriptLine } from '../../../src/lab/index.ts';

const script = (...inputs: Input[]): ScriptLine[] => inputs.map((input, seq) => ({ at: seq * 10, seq, input }));
const keys = (data: string, terminal = 'tab:m'): Input => ({ type: 'terminal.input', terminal, data });
const momentsOf = (...inputs: Input[]): string[] =>
  moments(script(...inputs)).map(({ lineCount, kind, text, host }) => `${lineCount} ${kind} ${host} ${text}`);

test('a command begins with its first key', () => {
  expect(momentsOf(keys('l'), keys('x'), keys('\x7f'), keys('s'), keys('\r'), keys('pwd\r'), keys('half'))).toEqual([
    '0 command m ls',
    '5 command m pwd',
  ]);
});

test('commands typed by turns on two hosts are two commands, and an empty line is none', () => {
  expect(momentsOf(keys('a'), keys('b', 'tab:w'), keys('\r', 'tab:w'), keys('\r'), keys('\r'), keys('\x03'))).toEqual([
    '1 command w b',
    '0 command m a',
  ]);
});

test('in a script that has not run, Ctrl-C and a continuation line belong to the command before them', () => {
  const all = moments(script(keys('sleep \\\r'), keys('9\r'), keys('\x03'), keys('ls\r')));
  expect(all).toMatchObject([
    { lineCount: 0, lastLine: 2, text: 'sleep 9' },
    { lineCount: 3, lastLine: 3, text: 'ls' },
  ]);
});

test('pulling a cable is one action, a set-up none, and a step begins after its mark', () => {
  const cut = (peer: string): Input => ({ type: 'link', between: ['w', peer], cut: true });
  const setup: Input = { type: 'exec', id: 's.setup.0', host: 'm', command: 'x' };
  expect(momentsOf(setup, { type: 'mark', name: 'step one' }, cut('m'), cut('v'))).toEqual([
    '2 step  one',
    '2 action w unplug',
  ]);
  expect(momentsOf(cut('m'), { type: 'mark', name: 'step one' })).toEqual(['2 step  one']);
});

test('a change of a link is one action, whatever it takes and whatever came before', () => {
  const between = ['w', 'm'] as const;
  const cut = (value: boolean): Input => ({ type: 'link', between, cut: value });
  const quality = (latency: number): Input => ({ type: 'link.quality', between, latency, loss: 0 });
  const slow = [cut(false), quality(200_000)];
  const oneWay: Input[] = [cut(false), quality(0), { type: 'link', between, cut: true, oneWay: true }];
  const cable: Input[] = [cut(true), { type: 'link', between: ['w', 'v'], cut: true }];
  expect(momentsOf(...slow, ...oneWay, ...cable, cut(true), quality(0), keys('ls\r'), ...cable.slice(1))).toEqual([
    '0 action w – m link',
    '2 action w – m link',
    '5 action w unplug',
    '7 action w – m link',
    '9 command m ls',
    '10 action w – v link',
  ]);
});

test('pressing a button twice is two actions, and a page that opened by itself is none', () => {
  const power = (on: boolean): Input => ({ type: 'power', host: 'w', on });
  const preview: Input = { type: 'request', id: 'p', url: 'http://w/', preview: true };
  expect(momentsOf(power(false), preview, power(true))).toEqual(['0 action w power.off', '2 action w power.on']);
});

test('repeats of a request belong to it, whereas a reload is another action', () => {
  const request = (id: string): Input => ({ type: 'request', id, url: 'http://w/' });
  const repeats = [2, 3].map((n) => request(repeatedRequestId('browser:1', n)));
  expect(moments(script(request('browser:1'), ...repeats, request('browser:10')))).toEqual([
    { lineCount: 0, kind: 'action', text: 'request', host: 'http://w/', times: 3 },
    { lineCount: 3, kind: 'action', text: 'request', host: 'http://w/' },
  ]);
});

test('an undo never goes back beyond the beginning of the step', () => {
  const all = moments(script(keys('a\r'), { type: 'mark', name: 'step two' }));
  expect(undoTarget(all)).toBeUndefined();
  expect(undoTarget(all.slice(0, 1))?.text).toBe('a');
});

test("visitors that the learner sent can be undone, but a set-up's can't", () => {
  const visitors: Input = { type: 'visitors', port: 8080 };
  expect(momentsOf(visitors, { ...visitors, manual: true }, { type: 'visitors', manual: true })).toEqual([
    '1 action 8080 visitors.send',
    '2 action  visitors.stop',
  ]);
});

test('a command has its exit status once its shell has reported it', () => {
  const report = (lineCount: number, text?: string, exit?: number) => ({
    lineCount,
    at: 0,
    terminal: 'tab:m',
    started: text === undefined ? undefined : { text, keys: `${text}\r` },
    exit,
  });
  const reports = [report(1, 'false'), report(1, undefined, 1), report(2, 'sleep 9')];
  expect(moments(script(keys('false\r'), keys('sleep 9\r')), reports).map(({ exit }) => exit)).toEqual([1, undefined]);
});
