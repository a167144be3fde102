import { expect, test } from 'vitest';
import type { Action, Batch, BatchAnswer } from '../../../../src/features/classroom/model/protocol.ts';
import { Sender, type LearnerState } from '../../../../src/features/classroom/model/sender.ts';
import { RefusedByServer } from '../../../../src/features/classroom/model/server-connection.ts';
import { headerOf, topologyOf, type ScriptLine } from '../../../../src/lab/index.ts';
import { linesFromText } from '../../../../src/sharing/index.ts';

const header = headerOf(topologyOf({ nodes: 1, managers: 1, swarm: false }), 'sender');

function typed(count: number): ScriptLine[] {
  return Array.from({ length: count }, (_, seq) => {
    const input = { type: 'terminal.input', terminal: 'a', data: String(seq % 10) } as const;
    return { at: header.start + seq * 1000, seq, input };
  });
}

/** A learner's page, and a server that fails on request. */
function setUp() {
  const page = {
    state: {
      lab: 7,
      header,
      lines: [],
      now: header.start,
      standing: undefined,
      hand: false,
      agreed: false,
    } as LearnerState,
    time: 1_000_000,
    heard: [] as Action[],
    ended: 0,
  };
  const server = { got: [] as Batch[], answer: (): Partial<BatchAnswer> => ({}) };
  const sender = new Sender({
    token: 't',
    heard: 0,
    clock: () => page.time,
    state: () => page.state,
    onActions: (actions) => page.heard.push(...actions),
    onEnded: () => page.ended++,
    post: async <T>(_: string, body: object) => {
      const batch = body as Batch;
      server.got.push(batch);
      await Promise.resolve();
      return { batch: batch.batch, actions: [], ...server.answer() } as T;
    },
  });
  const linesOf = ({ lines, since, first }: Batch): ScriptLine[] => linesFromText(lines, since, first);
  return { page, server, sender, linesOf };
}

test('sends each line once, and the header with the first', async () => {
  const { page, server, sender, linesOf } = setUp();
  page.state = { ...page.state, lines: typed(3) };
  await sender.send();
  page.state = { ...page.state, lines: typed(5) };
  expect(sender.isUpToDate).toBe(false);
  await sender.send();
  await sender.send();
  expect(sender.isUpToDate).toBe(true);
  expect(server.got.flatMap(linesOf)).toEqual(typed(5));
  expect(server.got.map((batch) => 'header' in batch)).toEqual([true, false]);
  page.time += 20_000;
  await sender.send();
  expect(server.got.at(-1)).toMatchObject({ first: 5, count: 0 });
});

test('repeats lines that were not acknowledged, together with new ones', async () => {
  const { page, server, sender, linesOf } = setUp();
  page.state = { ...page.state, lines: typed(3) };
  server.answer = () => {
    throw new TypeError('offline');
  };
  expect(await sender.send()).toBe(false);
  server.answer = () => ({});
  page.state = { ...page.state, lines: typed(4) };
  expect(await sender.send()).toBe(true);
  expect(linesOf(server.got[1]!)).toEqual(typed(4));
  expect(server.got[1]!.batch).toBeGreaterThan(server.got[0]!.batch);
});

test('starts from the first line of another lab, or from the line that the server requests', async () => {
  const { page, server, sender } = setUp();
  page.state = { ...page.state, lines: typed(3) };
  await sender.send();
  page.state = { ...page.state, lab: 8, lines: typed(2) };
  server.answer = () => ({ resend: 0 });
  await sender.send();
  server.answer = () => ({});
  await sender.send();
  expect(server.got.slice(1).map(({ first, count }) => [first, count])).toEqual([
    [0, 2],
    [0, 2],
  ]);
  // The server tells labs apart by their numbers, and earlier releases keep the highest.
  expect(server.got.map(({ lab }) => lab)).toEqual([1_000_000, 1_000_001, 1_000_002]);
});

test('reports each action of the teacher once, and the end of the class', async () => {
  const { page, server, sender } = setUp();
  const action = (n: number): Action => ({ n, deed: { type: 'pause', paused: true } });
  server.answer = () => ({ actions: [action(1), action(2)] });
  await sender.send();
  sender.hear([action(2), action(3)]);
  expect(page.heard.map(({ n }) => n)).toEqual([1, 2, 3]);
  page.state = { ...page.state, hand: true };
  server.answer = () => {
    throw new RefusedByServer('no such learner');
  };
  await sender.send();
  expect([page.ended, server.got.at(-1)?.hand]).toEqual([1, true]);
});
