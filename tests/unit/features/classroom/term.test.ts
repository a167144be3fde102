// @module-tag slow
import { gunzipSync } from 'node:zlib';
import * as fc from 'fast-check';
import { afterAll, beforeEach, describe, expect, test, vi } from 'vitest';
import { lessonFinder } from '../../../../src/features/classroom/cli/lesson-finder.ts';
import { ArchiveError, exportClass, importClass } from '../../../../src/features/classroom/model/archive.ts';
import { Sender } from '../../../../src/features/classroom/model/sender.ts';
import type { ClassConnection } from '../../../../src/features/classroom/model/server-connection.ts';
import { day, deletionOf } from '../../../../src/features/classroom/model/term.ts';
import { archiveColumns } from '../../../../src/features/classroom/server/archive/tables.ts';
import type { Database } from '../../../../src/features/classroom/server/database.ts';
import { GradingQueue } from '../../../../src/features/classroom/server/marks/grading-queue.ts';
import { openSqlite } from '../../../../src/features/classroom/server/sqlite.ts';
import { linesToText } from '../../../../src/sharing/index.ts';
import { kinds } from './databases.ts';
import { classIn, header, typed } from './people-class.ts';

const standing = { lesson: 'jobs', step: 'once', solved: [], hints: 1, command: 'ls' };
const batch = {
  heard: 0,
  batch: 1,
  lab: 1,
  header,
  first: 0,
  count: 2,
  since: header.start,
  now: 0,
  lines: linesToText(typed('ls'), header.start),
  hand: true,
  agreed: false,
  standing,
};

/** A class with something in every table, and its archive. */
async function fullClass(database?: Database) {
  const room = await classIn(database ?? openSqlite(':memory:'), { findLesson: lessonFinder() });
  const [ann, gone] = [await room.join('Ann'), await room.join('Gone')];
  const shift = '1-easy-2-1';
  await room.ask('roster', { people: [{ name: '김지우', identity: { studentId: '007' } }], preview: false });
  await room.ask('term', { endsAt: 100 * day });
  await room.ask('assign', { item: 'jobs', due: day });
  await room.ask('act', { deed: { type: 'shift', shift, minutes: 30 } });
  await room.ask('extra-time', { learner: ann.id, minutes: 10 });
  const override = { score: 0.5, reason: '발표로 대체' };
  await room.ask('adjust', { learner: ann.id, item: 'jobs', due: 2 * day, override });
  await room.ask('remove', { learner: gone.id });
  await room.ask('door', { open: false });
  await room.post('save', { ...ann, ...batch });
  await room.post('hand-in', { ...ann, shift, index: 0, outcome: 'resolved', seconds: 1, header, lines: '' });
  await room.post('store-work', { ...ann, entries: [{ name: 'solved jobs/once', version: 0, body: '1 abc' }] });
  await new GradingQueue(room.database, ({ part }) => Promise.resolve({ verdict: 'resolved', solved: [part] })).drain();
  const links = await room.links();
  const file = await exportClass(room.ask);
  return { room, ann, links, file, text: gunzipSync(await file.arrayBuffer()).toString() };
}

const contentsOf = (database: Database): Promise<unknown[][]> =>
  Promise.all(
    ['classes', ...archiveColumns.keys()].map((table) => database.read(`SELECT * FROM ${table} ORDER BY 1, 2`)),
  );

/** Requests, and a signal that is aborted as soon as one with this name is sent. */
function canceledDuring(request: string, send: ClassConnection['post']) {
  const [controller, names] = [new AbortController(), [] as string[]];
  const post: typeof send = (name, body) => {
    names.push(name);
    if (name === request) controller.abort();
    return send(name, body);
  };
  return { post, names, signal: controller.signal };
}

const all = kinds();
afterAll(() => Promise.all(all.map(({ leave }) => leave())));

describe.each(all)('on $name', (kind) => {
  beforeEach(() => kind.empty());

  test('a class outlasts a holiday, and is read-only after its last day however busy it is', async () => {
    const onDelete = vi.fn();
    const room = await classIn(await kind.open(), { onDelete, maxDays: 90 });
    const ann = await room.join('Ann');
    await expect(room.ask('term', { endsAt: 92 * day })).rejects.toThrow('too long');
    await expect(room.post('create', { endsAt: 92 * day })).rejects.toThrow('too long');
    await expect(room.ask('term', { endsAt: 5 })).rejects.toThrow('date passed');
    await room.ask('term', { endsAt: 90 * day });
    room.wait(89 * day);
    await room.classes.sweep();
    await room.post('save', { ...ann, ...batch });
    expect((await room.classes.rows(room.code))!.term).toEqual({ endsAt: 90 * day });
    room.wait(1_000 * day);
    await room.classes.sweep();
    await expect(room.post('save', { ...ann, ...batch, batch: 2 })).rejects.toThrow('class ended');
    expect(await room.post('rejoin', ann)).toMatchObject({ hasEnded: true });
    expect(onDelete).not.toHaveBeenCalled();
  });

  test('an ended class keeps every row and takes no change, until its teacher reopens it', async () => {
    const { room, ann } = await fullClass(await kind.open());
    const book = await room.ask('gradebook');
    await room.ask('end');
    const before = await contentsOf(room.database);
    const { token } = ann;
    const changes = [
      () => room.post('join', { code: room.code.toUpperCase() }),
      () => room.post('save', { token, ...batch, batch: 2, code: 'another-class-11' }),
      () => room.post('store-work', { token, entries: [{ name: 'solved jobs/twice', version: 0, body: '1 abc' }] }),
      () => room.ask('adjust', { learner: ann.id, item: 'jobs', override: null }),
      () => room.ask('assign', { item: 'nodes' }),
      () => room.ask('act', { deed: { type: 'pause', paused: true } }),
    ];
    for (const change of changes) await expect(change()).rejects.toThrow('class ended');
    expect(await room.ask('gradebook')).toEqual(book);
    expect(await room.post('read-work', { token, names: ['solved jobs/once'] })).toHaveLength(1);
    expect(await room.post('exam', { shift: '1-easy-2-1' })).toEqual({ isRunning: false });
    expect(await contentsOf(room.database)).toEqual(before);

    const target = await classIn(openSqlite(':memory:'));
    target.wait(day);
    await importClass(target.post, await exportClass(room.ask));
    expect(await target.post('rejoin', { token })).toMatchObject({ hasEnded: true });
    await room.ask('term', { endsAt: 5 * day });
    expect(await changes[1]!()).toMatchObject({ batch: 2 });
  });

  test('an idle class stays open for its homework', async () => {
    const room = await classIn(await kind.open(), { findLesson: lessonFinder() });
    const ann = await room.join('Ann');
    await room.ask('assign', { item: 'jobs', due: 20 * day });
    room.wait(day);
    await room.post('save', { ...ann, ...batch });
    room.wait(25 * day);
    expect(await room.post('rejoin', ann)).toMatchObject({ hasEnded: false, term: { endsAt: 27 * day } });
  });

  test.each([
    [20, 'the date for its deletion has passed', 20],
    [50, 'its retention period is over', 40],
  ])('a class to be deleted on day %i is deleted because %s, and learners know when', async (chosen, reason, at) => {
    const onDelete = vi.fn();
    const room = await classIn(await kind.open(), { onDelete, retentionDays: 30 });
    const ann = await room.join('Ann');
    await room.ask('term', { endsAt: 10 * day, deleteAt: chosen * day });
    await expect(room.ask('term', { endsAt: 60 * day })).rejects.toThrow('deleted too soon');
    expect(deletionOf((await room.classes.rejoin(ann.token)).term)?.at).toBe(at * day);
    room.wait((at - 1) * day);
    await room.classes.sweep();
    expect(onDelete).not.toHaveBeenCalled();
    room.wait(day);
    await room.classes.sweep();
    expect(onDelete.mock.calls).toEqual([[{ code: room.code, learners: 1, reason }]]);
  });

  test('a deleted class leaves nothing behind, and its archive restores every row', async () => {
    const { room, file } = await fullClass(await kind.open());
    const before = await contentsOf(room.database);
    expect(before.filter((rows) => rows.length === 0)).toEqual([]);
    await expect(importClass(room.post, file)).rejects.toThrow('class exists');
    await room.ask('delete');
    expect((await contentsOf(room.database)).flat()).toEqual([]);
    await importClass(room.post, file);
    expect((await contentsOf(room.database)).slice(1)).toEqual(before.slice(1));
  });

  test("a class moves to another server with its marks and links, within that server's limit", async () => {
    const { room, ann, links, text } = await fullClass();
    for (const secret of [room.key, ann.token, ...Object.values(links)]) expect(text).not.toContain(secret);
    const target = await classIn(await kind.open(), { maxDays: 30 });
    // Unpacked by the browser, then saved by an editor on Windows.
    const teacher = await importClass(target.post, new Blob([`\ufeff${text.replaceAll('\n', '\r\n')}\r\n`]));
    expect(await target.post('gradebook', teacher)).toEqual(await room.ask('gradebook'));
    for (const [id, token] of Object.entries(links))
      expect(await target.post('rejoin', { token })).toMatchObject({ id, code: room.code });
    const { doorOpen, term } = (await target.classes.rows(room.code))!;
    expect([doorOpen, Math.floor(term.endsAt / day)]).toEqual([false, 31]);
  });

  test('an archive has the earlier labs of a learner whose page has never stored its work', async () => {
    const room = await classIn(openSqlite(':memory:'));
    const ann = await room.join('Ann');
    await room.post('save', { ...ann, ...batch });
    await room.post('save', { ...ann, ...batch, batch: 2, lab: 2, standing: { ...standing, lesson: 'quorum' } });
    const target = await classIn(await kind.open());
    await importClass(target.post, await exportClass(room.ask));
    for (const table of ['labs', 'lines'])
      expect(await target.database.read(`SELECT lab FROM ${table} ORDER BY lab`)).toEqual([{ lab: 1 }, { lab: 2 }]);
  });

  test('a wrong archive is refused with its cause, and changes nothing', async () => {
    const { room, ann, file, text } = await fullClass();
    const target = await classIn(await kind.open());
    const local = await target.join('Local');
    const before = await contentsOf(target.database);
    const cases: [BlobPart, string][] = [
      ['', 'not an archive'],
      ['Name,Email\nAnn,ann@example.org', 'not an archive'],
      ['{"swarmbox":1}', 'not an archive'],
      [text.replace('"swarmboxClass":2', '"swarmboxClass":3'), 'newer archive'],
      [file.slice(0, file.size - 20), 'damaged archive'],
      [text.split('\n').toSpliced(3, 1).join('\n'), 'damaged archive'],
      [text.replace(room.code, 'no code'), 'damaged archive'],
      [text.replace('"table":"work"', '"table":"classes"'), 'damaged archive'],
      [text.replace('jobs/', 'https://example.org/'), 'damaged archive'],
      [text.replaceAll(ann.id, local.id), 'damaged archive'],
    ];
    for (const [content, cause] of cases)
      await expect(importClass(target.post, new Blob([content]))).rejects.toThrow(cause);
    await expect(target.ask('import-rows', { rows: [] })).rejects.toThrow('not allowed');
    expect(await contentsOf(target.database)).toEqual(before);
  });

  test('an import that loses its connection shows no class, and can be repeated', async () => {
    const { room, ann, file } = await fullClass();
    const target = await classIn(await kind.open());
    const failing: typeof target.post = (name, body) =>
      /finish|cancel/.test(name) ? Promise.reject(new TypeError('offline')) : target.post(name, body);
    await expect(importClass(failing, file)).rejects.toThrow('offline');
    expect(await target.classes.rows(room.code)).toBeUndefined();
    await expect(target.post('rejoin', ann)).rejects.toThrow('busy');
    await importClass(target.post, file);
    expect(await target.post('rejoin', ann)).toMatchObject({ name: 'Ann' });
  });

  test.each(['import', 'import-rows', 'import-finish'])(
    'an import that is canceled during %s leaves nothing',
    async (request) => {
      const { file } = await fullClass();
      const target = await classIn(await kind.open());
      const before = await contentsOf(target.database);
      const { post, signal } = canceledDuring(request, target.post);
      await expect(importClass(post, file, { signal })).rejects.toThrow('aborted');
      expect(await contentsOf(target.database)).toEqual(before);
    },
  );
});

test('an import that is canceled while its file is read sends nothing', async () => {
  const { file } = await fullClass();
  const post = vi.fn();
  await expect(importClass(post, file, { signal: AbortSignal.abort() })).rejects.toThrow('aborted');
  expect(post).not.toHaveBeenCalled();
});

test("an import that can't be taken back still gives the teacher the class's key", async () => {
  const { room, file } = await fullClass();
  const target = await classIn(openSqlite(':memory:'));
  const { post, signal } = canceledDuring('import-finish', (name, body) =>
    name === 'delete' ? Promise.reject(new TypeError('offline')) : target.post(name, body),
  );
  expect(await importClass(post, file, { signal })).toEqual({ code: room.code, key: expect.any(String) });
});

test('an export that is canceled asks for no further learner, and makes no file', async () => {
  const { room } = await fullClass();
  const { post, signal, names } = canceledDuring('export-learner', room.ask);
  await expect(exportClass(post, { signal })).rejects.toThrow('aborted');
  expect(names).toEqual(['export', 'export-learner']);
});

test('an archive that is cut anywhere is refused before anything is sent', async () => {
  const { file, text } = await fullClass();
  const post = vi.fn();
  await fc.assert(
    fc.property(fc.constantFrom(file, new Blob([text.trimEnd()])), fc.nat(), (whole, at) =>
      expect(importClass(post, whole.slice(0, at % whole.size)))
        .rejects.toBeInstanceOf(ArchiveError)
        .then(() => true),
    ),
    { seed: 1 },
  );
  expect(post).not.toHaveBeenCalled();
});

test("a page that has heard more actions than a restored database has doesn't skip the next ones", async () => {
  const room = await classIn(openSqlite(':memory:'));
  const { token } = await room.join('Ann');
  const onActions = vi.fn();
  let hand = false;
  const state = () => ({ lab: 1, header, lines: [], now: header.start, standing: undefined, hand, agreed: false });
  const sender = new Sender({ token, heard: 40, post: room.post, state, onActions, onEnded: vi.fn() });
  await sender.send();
  await room.ask('act', { deed: { type: 'message', text: 'Back again' } });
  hand = true;
  await sender.send();
  expect(onActions).toHaveBeenCalledWith([{ n: 1, deed: { type: 'message', text: 'Back again' } }]);
});
