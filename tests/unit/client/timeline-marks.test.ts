import { expect, test } from 'vitest';
import type { Input, ScriptLine } from '../../../src/lab/index.ts';
import { createWatch, marksIn, mergeMarks, scaleOf, type TimelineMark } from '../../../src/client/timeline-marks.ts';
import { node, service, task, viewOf } from '../ui/view.ts';

const second = 1_000_000;
const line = (at: number, input: Input): ScriptLine => ({ at, seq: at, input });
const type = (at: number, data: string): ScriptLine => line(at, { type: 'terminal.input', terminal: 'tab:m', data });

test('commands, actions, steps and goals have marks, in order', () => {
  const lines = [
    line(1, { type: 'mark', name: 'step one' }),
    type(5, 'l'),
    type(6, 's\r'),
    line(8, { type: 'mark', name: 'goal one' }),
    line(12, { type: 'power', host: 'w', on: false }),
  ];
  expect(marksIn(lines)).toEqual([
    { at: 1, kind: 'step', text: 'one', host: '' },
    { at: 4, kind: 'command', text: 'ls', host: 'm' },
    { at: 8, kind: 'goal', text: 'one', host: '' },
    { at: 11, kind: 'action', text: 'power.off', host: 'w' },
  ]);
});

test('elections and failures have marks, and a failing service has one for several tasks', () => {
  const nodes = [node('n1', 'm1'), node('n2', 'm2')];
  const web = service('s-web', 'web', { desired: 2 });
  const at = (seconds: number, leader: string, ...failed: string[]) => {
    const tasks = ['a', 'b'].map((id, i) =>
      task(id, 'web', i + 1, 'n1', failed.includes(id) ? { state: 'failed' as const } : {}),
    );
    const view = viewOf({ nodes, services: [web], tasks });
    return { ...view, clock: { now: seconds * second, start: 0 }, swarm: { ...view.swarm!, leader } };
  };
  const watch = createWatch(at(0, 'n1'));
  const kinds = (view: ReturnType<typeof at>): string[] => watch(view).map(({ kind, text }) => `${kind} ${text}`);
  expect(kinds(at(1, 'n1', 'a'))).toEqual(['failure web.1']);
  expect(kinds(at(2, 'n1', 'a', 'b'))).toEqual([]);
  expect(kinds(at(3, 'n2', 'a', 'b'))).toEqual(['election m2']);
});

test('long waits are short on the line, and each place leads back to its time', () => {
  const scale = scaleOf([0, second, 3600 * second, 3610 * second]);
  expect(scale.place(3600 * second) - scale.place(second)).toBeLessThan(0.7);
  for (const at of [0, 0.5 * second, 1800 * second, 3605 * second])
    expect(scale.time(scale.place(at))).toBeCloseTo(at, -1);
  expect([scale.place(-1), scale.place(4000 * second)]).toEqual([0, 1]);
});

test('marks that would overlap are merged into the most telling one', () => {
  const kinds = ['command', 'goal', 'step', 'command', 'command', 'failure', 'command'] as const;
  const marks = kinds.map((kind, i): TimelineMark => ({ at: i * 3 * second, kind, text: '', host: '' }));
  const scale = scaleOf(marks.map(({ at }) => at));
  expect(mergeMarks(marks, scale, 0.1)).toEqual(marks);
  expect(mergeMarks(marks, scale, 0.2).map(({ kind }) => kind)).toEqual(['goal', 'command', 'failure']);
});
