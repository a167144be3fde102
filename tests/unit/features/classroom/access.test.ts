import { afterAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import type { BoardNews } from '../../../../src/features/classroom/model/protocol.ts';
import { routesOf } from '../../../../src/features/classroom/server/routes.ts';
import { openSqlite } from '../../../../src/features/classroom/server/sqlite.ts';
import { Watchers } from '../../../../src/features/classroom/server/watchers.ts';
import { readBoardAddress, writeBoardAddress } from '../../../../src/features/classroom/ui/state/board-address.ts';
import { BoardState } from '../../../../src/features/classroom/ui/state/board.ts';
import {
  dropKey,
  forgetClass,
  keepClass,
  ownClasses,
  rememberClass,
} from '../../../../src/features/classroom/ui/state/own-classes.ts';
import type { Database } from '../../../../src/features/classroom/server/database.ts';
import { storedMembership } from '../../../../src/features/classroom/ui/state/membership.ts';
import { switchTo } from '../../../../src/features/classroom/ui/state/people.ts';
import { serverPassword } from '../../../../src/features/classroom/ui/state/server-password.ts';
import { memoryStorage } from '../../ui/memory-storage.ts';
import { kinds } from './databases.ts';
import { classIn, header } from './people-class.ts';

const newKey = 'abcdefghij-_0123456789';

/** A class with an assistant, and a learner who has a lab. */
async function staffedClass(database?: Database) {
  const room = await classIn(database ?? openSqlite(':memory:'));
  const ann = await room.join('Ann');
  const lab = { batch: 1, lab: 1, header, first: 0, count: 0, since: 0, now: 0, lines: '' };
  await room.post('save', { ...ann, ...lab, heard: 0, hand: false, agreed: false });
  const assistantKey = async () => (await room.ask<{ key: string }>('assistant')).key;
  await room.ask('replace-assistant');
  return { ...room, ann, assistantKey, assistant: await assistantKey() };
}

/** Who may use each route with a class's key. The rest take a learner's token, the server's password or nothing. */
const access = {
  assistant: 'act board lab',
  teacher: `add-file adjust assign assistant delete door edit-learner end erase export export-learner extra-time forget-activity gradebook handed-in
    import-cancel import-finish import-rows links merge remove remove-file replace-assistant replace-key replace-link
    resend restore roster stored-lab term withdraw-assistant`,
  learner: 'actions hand-in homework list-work read-work rejoin save shown store-work ticket',
  anyone: 'create enrolled exam import join name-taken redeem',
};
const table = Object.entries(access).flatMap(([who, routes]) => routes.split(/\s+/).map((route) => ({ route, who })));

test('the table has every route', async () => {
  const { classes } = await staffedClass();
  expect(table.map(({ route }) => route).sort()).toEqual(Object.keys(routesOf(classes)).sort());
});

test.each(table.filter(({ who }) => who !== 'anyone'))('$route is for the $who', async ({ route, who }) => {
  const { ask, ann, assistant, key } = await staffedClass();
  const fields = {
    learner: ann.id,
    to: [ann.id],
    deed: { type: 'lower' },
    from: 0,
    open: true,
    shift: '1-easy-2-1',
    index: 0,
  };
  const work = { heard: 0, known: 0, names: [], entries: [], outcome: 'gaveUp', seconds: 1, header, lines: '' };
  const batch = { batch: 2, lab: 1, first: 0, count: 0, since: 0, now: 0, hand: false, agreed: false };
  const outcomeWith = (secret: string): Promise<string> =>
    ask(route, { ...fields, ...work, ...batch, key: secret, token: secret }).then(
      () => 'done',
      (error: unknown) => (error as Error).message,
    );
  const refusal = who === 'learner' ? 'no such learner' : 'not allowed';
  expect(await outcomeWith(assistant)).toBe(who === 'assistant' ? 'done' : refusal);
  // The same request is refused with a key that only looks like the assistant's.
  expect(await outcomeWith(`assistant-${key}`)).toBe(refusal);
});

test('an assistant helps individuals, but never leads the class', async () => {
  const { ask, ann, assistant: key, code, classes, rows } = await staffedClass();
  const act = (deed: object, to?: string[]) => ask('act', { key, deed, to });
  const power = { type: 'power', host: 'a', on: false };
  const help = [
    { type: 'hint', text: 'Look at REPLICAS.' },
    { type: 'lower' },
    { type: 'ask' },
    { type: 'input', input: { type: 'terminal.input', terminal: 'a', data: 'ls' } },
  ];
  const leading = [
    { type: 'open', steps: 1 },
    { type: 'pause', paused: true },
    { type: 'lesson', lesson: 'jobs' },
    { type: 'agenda', items: [], at: 0 },
    { type: 'shift', shift: null },
    { type: 'message', text: 'Hello' },
    { type: 'look', learner: ann.id },
    { type: 'fault', input: power },
    { type: 'input', input: power },
  ];
  for (const deed of help) await act(deed, [ann.id]);
  for (const deed of leading) await expect(act(deed, [ann.id])).rejects.toThrow('not allowed');
  for (const deed of [...help, ...leading]) await expect(act(deed)).rejects.toThrow('not allowed');
  await classes.join(code, { name: 'Assistant', language: 'en', key });
  expect((await rows()).map(({ teacher }) => teacher)).toEqual([false, false]);
});

const all = kinds();
afterAll(() => Promise.all(all.map(({ leave }) => leave())));

describe.each(all)('on $name', (kind) => {
  async function watchedClass() {
    const room = await staffedClass(await kind.open());
    const watchers = new Watchers(room.classes, room.database);
    const watch = async (key: string) => {
      const board = { send: vi.fn<(news: BoardNews) => void>(), end: vi.fn(() => stop()) };
      const stop = watchers.watchBoard(room.code, key, board);
      await vi.waitFor(() => expect(board.send).toHaveBeenCalled(), { timeout: 30_000 });
      return board;
    };
    return { ...room, watch };
  }
  const ended = ({ end }: { end: unknown }) => vi.waitFor(() => expect(end).toHaveBeenCalled(), { timeout: 30_000 });

  test("an assistant's board has no roster details, and closes when its link is replaced or withdrawn", async () => {
    const { ask, ann, assistant, assistantKey, join, watch } = await watchedClass();
    await ask('edit-learner', { learner: ann.id, name: 'Ann', identity: { email: 'ann@example.org' } });
    await ask('extra-time', { learner: ann.id, minutes: 10 });
    await ask('remove', { learner: (await join('Dropped')).id });
    const first = await watch(assistant);
    const [details, polled] = [/ann@example|extraMinutes|Dropped/g, await ask('board', { key: assistant })];
    expect(JSON.stringify(await ask('board')).match(details)).toHaveLength(3);
    expect(JSON.stringify([polled, first.send.mock.calls])).not.toMatch(details);
    expect(await assistantKey()).toBe(assistant);

    await ask('replace-assistant');
    await ended(first);
    const next = await assistantKey();
    const second = await watch(next);
    await ask('withdraw-assistant');
    await ended(second);
    for (const key of [assistant, next]) await expect(ask('board', { key })).rejects.toThrow('not allowed');
  });

  test("a replaced teacher's link stops working at once, along with the assistant's, but personal links stay", async () => {
    const { ask, post, key, assistant, ann, links, join, watch } = await watchedClass();
    const link = (await links())[ann.id];
    const boards = [await watch(key), await watch(assistant)];
    await expect(ask('replace-key', { newKey: 'short' })).rejects.toThrow('not understood');
    await ask('replace-key', { newKey });
    await join('Latecomer');
    for (const board of boards) await ended(board);
    expect(JSON.stringify(boards.map(({ send }) => send.mock.calls))).not.toContain('Latecomer');
    for (const old of [key, assistant]) await expect(ask('board', { key: old })).rejects.toThrow('not allowed');
    expect(await ask('assistant', { key: newKey })).toEqual({ key: null });
    expect(await post('rejoin', { token: link })).toMatchObject({ id: ann.id });
  });
});

describe("the teacher's browser", () => {
  const withStorage = () => {
    vi.stubGlobal('localStorage', memoryStorage());
    vi.stubGlobal('sessionStorage', memoryStorage());
    onTestFinished(() => void vi.unstubAllGlobals());
  };

  test('finds the new key if the connection fails just after the server has replaced it', async () => {
    withStorage();
    const { code, key, post, ask } = await staffedClass();
    keepClass({ code, key });
    const failing = async (name: string, body: object): Promise<never> => {
      await post(name, body);
      throw new TypeError('offline');
    };
    const board = new BoardState({ code, key }, { post: failing, follow: () => () => undefined });
    await expect(board.replaceKey()).rejects.toThrow('offline');
    expect(await ask('board', { key: dropKey({ code, key }) })).toMatchObject({ whole: true });
  });

  test('takes a new link over a stored key, and leaves it neither in the address nor in the history', () => {
    withStorage();
    const code = 'calm-otter-47';
    const replaceState = vi.fn();
    vi.stubGlobal('location', { hash: `#${code}.${newKey}` });
    vi.stubGlobal('history', { replaceState });
    keepClass({ code, key: 'replaced' });
    const address = readBoardAddress()!;
    writeBoardAddress(address);
    expect([address.key, replaceState.mock.calls]).toEqual([newKey, [[null, '', `#${code}`]]]);
  });

  test("remembers a key only on the teacher's own computer, where trying the assistant's link doesn't lose it", async () => {
    withStorage();
    const { code, key, assistant } = await staffedClass();
    const inAnotherTab = () => vi.stubGlobal('sessionStorage', memoryStorage()) && ownClasses();
    keepClass({ code, key });
    expect(inAnotherTab()).toEqual([]);
    keepClass({ code, key });
    rememberClass(code, true);
    keepClass({ code, key: assistant });
    expect(ownClasses()).toMatchObject([{ key: assistant }]);
    expect(inAnotherTab()).toMatchObject([{ key }]);
    expect([dropKey({ code, key }), ownClasses()]).toEqual([undefined, []]);
  });

  const lmsKey = `lms-${newKey}`;
  const opened = () => ownClasses().map(({ code }) => code);

  test.each([
    ['a teacher’s second link', { key: 'first' }, { key: 'second' }, ['b', 'a']],
    ['the same person’s second launch', { key: lmsKey, person: 'tess' }, { key: lmsKey, person: 'tess' }, ['b', 'a']],
    ['someone else’s launch', { key: lmsKey, person: 'tess' }, { key: lmsKey, person: 'tom' }, ['b']],
    ['an assistant’s link', { key: 'first' }, { key: 'assistant-second' }, ['b']],
  ])('after %s, has the right boards', (_, first, second, codes) => {
    withStorage();
    keepClass({ code: 'a', ...first });
    const id = localStorage.getItem('swarmbox:visit');
    keepClass({ code: 'b', ...second });
    // Other tabs are signed out when the ID changes.
    expect([opened(), localStorage.getItem('swarmbox:visit') === id]).toEqual([codes, codes.length > 1]);
  });

  test('keeps the other boards when one is remembered, refused or gets a lab, but not after signing out', () => {
    withStorage();
    for (const code of ['a', 'b', 'c', 'd']) keepClass({ code, key: code });
    rememberClass('a', true);
    dropKey({ code: 'b', key: 'b' });
    const member = { code: 'a', id: 'own', token: 'token', name: 'Teacher', heard: 0, isRemembered: true };
    switchTo({ profile: '', name: member.name, member });
    expect([opened(), storedMembership()?.id]).toEqual([['d', 'c', 'a'], 'own']);
    forgetClass('c');
    expect(opened()).toEqual(['a']);
  });

  test('opens the one board that an earlier release has stored for a visit', () => {
    withStorage();
    localStorage.setItem('swarmbox:visit', 'teacher a');
    const board = { code: 'a', key: 'a', started: 1, isRemembered: false };
    sessionStorage.setItem('swarmbox:visit', JSON.stringify({ id: 'teacher a', profile: '', board }));
    keepClass({ code: 'b', key: 'b' });
    dropKey({ code: 'a', key: 'a' });
    expect([opened(), sessionStorage.getItem('swarmbox:visit')!.includes('"key":"a"')]).toEqual([['b'], false]);
  });

  test('keeps the password of the server’s link for other pages, until a sign-out or a learner’s sign-in', () => {
    withStorage();
    const passwordAt = (hash: string): string => {
      vi.stubGlobal('location', { hash });
      return serverPassword();
    };
    vi.stubGlobal('history', { replaceState: vi.fn() });
    keepClass({ code: 'a', key: 'a' });
    for (const leave of [() => forgetClass('a'), () => switchTo({ profile: 'ann', name: 'Ann' })]) {
      expect(['#password=secret', ''].map(passwordAt)).toEqual(['secret', 'secret']);
      leave();
      expect(passwordAt('')).toBe('');
    }
  });
});
