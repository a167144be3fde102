// @module-tag slow
import { createHash } from 'node:crypto';
import { chmodSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { afterAll, expect, test } from 'vitest';
import { importClass } from '../../../../src/features/classroom/model/archive.ts';
import { noDeadline, type Gradebook } from '../../../../src/features/classroom/model/marks/assignments.ts';
import { Classes } from '../../../../src/features/classroom/server/classes.ts';
import { grade } from '../../../../src/features/classroom/server/marks/grade.ts';
import { gradebookOf } from '../../../../src/features/classroom/server/marks/gradebook.ts';
import { GradingQueue } from '../../../../src/features/classroom/server/marks/grading-queue.ts';
import { upToDate, versionTable } from '../../../../src/features/classroom/server/schema.ts';
import { openSqlite } from '../../../../src/features/classroom/server/sqlite.ts';
import { linesFromText, linesToText } from '../../../../src/sharing/index.ts';
import { attempt } from '../../../integration/on-call/attempts.ts';
import { kinds } from './databases.ts';
import { classIn } from './people-class.ts';

const hash = (secret: string): string => createHash('sha256').update(secret).digest('base64url');

/**
 * A class in the format of the first release with classes. Never change this text: later releases must be able to
 * migrate such a database.
 */
const firstFormat = `
CREATE TABLE schema_version (version INTEGER NOT NULL);
INSERT INTO schema_version VALUES (1);
CREATE TABLE classes (code TEXT PRIMARY KEY, key_hash TEXT NOT NULL, settings TEXT NOT NULL, door_open INTEGER NOT NULL,
  created BIGINT NOT NULL, used BIGINT NOT NULL, delete_at BIGINT NOT NULL);
INSERT INTO classes VALUES ('calm-otter-47', '${hash('key')}', '{"lesson":"jobs","keepDays":7}', 1, 1000, 2000, 9000000000000);
CREATE TABLE learners (id TEXT PRIMARY KEY, class TEXT NOT NULL, token_hash TEXT NOT NULL UNIQUE, name TEXT NOT NULL,
  teacher INTEGER NOT NULL, joined BIGINT NOT NULL, seen BIGINT NOT NULL, batch BIGINT NOT NULL, lab BIGINT NOT NULL,
  inputs INTEGER NOT NULL, now BIGINT NOT NULL, hand INTEGER NOT NULL, agreed INTEGER NOT NULL, standing TEXT, held TEXT,
  held_since BIGINT, UNIQUE (class, name));
INSERT INTO learners VALUES ('ada', 'calm-otter-47', '${hash('token')}', 'Ada', 0, 1500, 2000, 5, 3, 2, 1793610002000000, 1, 0,
  '{"lesson":"jobs","step":"once","solved":[],"hints":1,"unmet":{"name":"svc(a)","text":{"ko":"없어요.","en":"None."}}}',
  'once svc(a)', 1800);
CREATE TABLE labs (learner TEXT NOT NULL, lab BIGINT NOT NULL, lesson TEXT, header TEXT NOT NULL, PRIMARY KEY (learner, lab));
INSERT INTO labs VALUES ('ada', 3, 'jobs', '{"format":1,"emulator":"0.1.0","seed":"jobs","start":1793610000000000,
  "topology":{"hosts":[{"name":"a","address":"10.0.0.1"}]},"images":"default"}');
CREATE TABLE lines (learner TEXT NOT NULL, lab BIGINT NOT NULL, first INTEGER NOT NULL, since BIGINT NOT NULL,
  lines TEXT NOT NULL, PRIMARY KEY (learner, lab, first));
INSERT INTO lines VALUES ('ada', 3, 0, 1793610000000000, 'AoEFdGFiOmFscwEC');
CREATE TABLE actions (class TEXT NOT NULL, n INTEGER NOT NULL, body TEXT NOT NULL, PRIMARY KEY (class, n));
INSERT INTO actions VALUES ('calm-otter-47', 1, '{"deed":{"type":"pause","paused":true}}');
CREATE INDEX classes_delete_at ON classes (delete_at);`;

/** The same class in format 2. Never change this text either. */
const secondFormat = `${firstFormat}
CREATE TABLE records (learner TEXT NOT NULL, lesson TEXT NOT NULL, began BIGINT NOT NULL, body TEXT NOT NULL,
  PRIMARY KEY (learner, lesson));
INSERT INTO records VALUES ('ada', 'jobs', 1500, '{"solved":[],"hints":1}');
ALTER TABLE learners ADD COLUMN hand_since BIGINT;
UPDATE schema_version SET version = 2;`;

/** The same class in format 3. Never change this text either. */
const thirdFormat = `${secondFormat}
ALTER TABLE learners ADD COLUMN too_large INTEGER NOT NULL DEFAULT 0;
UPDATE schema_version SET version = 3;`;

/** The same class in format 5, with homework, a namesake and a waived due date. Never change this text either. */
const fifthFormat = `${thirdFormat}
ALTER TABLE learners ADD COLUMN removed BIGINT;
ALTER TABLE learners ADD COLUMN removed_name TEXT;
ALTER TABLE learners ADD COLUMN identity TEXT;
ALTER TABLE learners ADD COLUMN extra_minutes INTEGER NOT NULL DEFAULT 0;
CREATE TABLE tokens (hash TEXT PRIMARY KEY, learner TEXT NOT NULL);
CREATE TABLE work (learner TEXT NOT NULL, name TEXT NOT NULL, version BIGINT NOT NULL, body TEXT NOT NULL,
  PRIMARY KEY (learner, name));
CREATE TABLE assignments (class TEXT NOT NULL, item TEXT NOT NULL, created BIGINT NOT NULL, body TEXT NOT NULL,
  PRIMARY KEY (class, item));
CREATE TABLE submissions (id TEXT PRIMARY KEY, learner TEXT NOT NULL, item TEXT NOT NULL, part TEXT NOT NULL,
  received BIGINT NOT NULL, file TEXT, result TEXT, body TEXT NOT NULL);
INSERT INTO learners (id, class, token_hash, name, teacher, joined, seen, batch, lab, inputs, now, hand, agreed, extra_minutes)
  VALUES ('ADA', 'calm-otter-47', 'other', 'Ada 2', 0, 1600, 0, 0, 0, 0, 0, 0, 0, 10);
INSERT INTO assignments VALUES
  ('calm-otter-47', 'jobs', 1,
    '{"title":{"en":"Jobs","ko":"잡"},"path":"jobs/","parts":["once","again"],"due":1700,"excused":["erased","ada"]}'),
  ('calm-otter-47', 'shift/1-easy-2-1', 2, '{"isExam":true}');
INSERT INTO submissions VALUES
  ('1', 'ada', 'jobs', 'once', 1900, NULL, '{"verdict":"resolved","solved":["once"]}', '{}'),
  ('2', 'ADA', 'jobs', 'once', 1900, NULL, '{"verdict":"resolved","solved":["once"]}', '{}');
UPDATE schema_version SET version = 5;`;

const all = kinds();
afterAll(() => Promise.all(all.map(({ leave }) => leave())));

test.each(
  all.flatMap((kind) =>
    [firstFormat, secondFormat, thirdFormat].map((sql, i) => [kind.name, i + 1, kind, sql] as const),
  ),
)('a class that was stored on %s in format %d is complete', async (_name, _format, kind, stored) => {
  await kind.replaceWith(stored);
  const database = await kind.open();
  const classes = new Classes(database);
  expect((await classes.rows('calm-otter-47'))?.rows).toMatchObject([
    {
      name: 'Ada',
      hand: true,
      heldSince: 1800,
      inputs: 2,
      standing: { step: 'once', unmet: { name: 'svc(a)' } },
      records: [{ lesson: 'jobs', solved: [], hints: 1 }],
    },
  ]);
  const { parts, header } = await classes.labFor('calm-otter-47', 'key', 'ada', 0);
  expect(header.topology.hosts).toHaveLength(1);
  const typed = parts.flatMap(({ lines, since, first: from }) => linesFromText(lines, since, from));
  expect(typed).toEqual([
    { at: 1793610000000001, seq: 0, input: { type: 'terminal.input', terminal: 'tab:a', data: 'l' } },
    { at: 1793610000000003, seq: 1, input: { type: 'terminal.input', terminal: 'tab:a', data: 's' } },
  ]);
  expect(await classes.rejoin('token')).toMatchObject({ name: 'Ada', last: 1, actions: [{ deed: { type: 'pause' } }] });
  const before = await classes.rows('calm-otter-47');
  expect([before?.settings, before?.term]).toEqual([{ lesson: 'jobs', keepDays: 7 }, { endsAt: 9000000000000 }]);
  await classes.remove('calm-otter-47', 'key', 'ada');
  await classes.restore('calm-otter-47', 'key', 'ada');
  expect(await classes.rows('calm-otter-47')).toEqual(before);
  await database.close();
});

test.each(all)('an exam that was stored on $name in format 3 gets its marks', async (kind) => {
  const { header, lines } = await attempt({ version: 1, level: 'easy', length: 2, seed: 11 }, 0, 'repairs');
  const [name, text] = ['shift/1-easy-2-11/0', linesToText(lines, header.start)];
  await kind.replaceWith(`${thirdFormat}
    INSERT INTO records VALUES ('ada', '${name}', 1900,
      '{"solved":[],"hints":0,"handIn":{"shift":"1-easy-2-11","index":0,"outcome":"resolved","seconds":9}}');
    INSERT INTO labs VALUES ('ada', -1, '${name}', '${JSON.stringify(header).replaceAll("'", "''")}');
    INSERT INTO lines VALUES ('ada', -1, 0, ${header.start}, '${text}');`);
  const database = await kind.open();
  expect(await new Classes(database).handedIn('calm-otter-47', 'key', 'ada', name)).toEqual({ header, lines: text });
  await new GradingQueue(database, (job) => grade(job, () => Promise.resolve(undefined))).drain();
  expect(await gradebookOf(database, 'calm-otter-47')).toMatchObject({
    assignments: [{ title: { en: 'Exam 1' }, parts: ['0', '1'] }],
    rows: [{ name: 'Ada', marks: { 'shift/1-easy-2-11': { score: 1, received: 1900 } } }],
  });
  await database.close();
});

/** Both stored classes have two namesakes with late work, and the first one's due date is waived. */
async function expectTermKept(ask: <T>(name: string, body?: object) => Promise<T>): Promise<void> {
  const { assignments, rows } = await ask<Gradebook>('gradebook');
  const [waived, late] = rows;
  expect(assignments[0]).toMatchObject({ title: { ko: '잡' }, parts: ['once', 'again'], excused: [waived!.id] });
  expect(
    rows.map(({ marks, adjustments, realName }) => [marks['jobs']?.score, marks['jobs']?.late, adjustments, realName]),
  ).toEqual([
    [1, undefined, { jobs: { due: noDeadline } }, undefined],
    [1, 1, {}, waived!.name],
  ]);
  expect(await ask('board')).toMatchObject({ rows: [{}, { extraMinutes: 10 }] });
  expect(await ask('assistant')).toEqual({ key: null });
  // A waiver that is taken back must not live on in the old list.
  await ask('adjust', { learner: waived!.id, item: 'jobs', due: null });
  await ask('adjust', { learner: late!.id, item: 'jobs', override: { score: 2, reason: 'Shown in class' } });
  const after = await ask<Gradebook>('gradebook');
  expect(after.assignments[0]).not.toHaveProperty('excused');
  expect(after.rows).toMatchObject([
    { marks: { jobs: { late: 1 } } },
    { adjustments: { jobs: { override: { score: 2 } } } },
  ]);
}

test.each(all)('a term that was stored on $name in format 5 keeps its marks and waivers', async (kind) => {
  await kind.replaceWith(fifthFormat);
  const { post } = await classIn(await kind.open());
  await expectTermKept((name, body) => post(name, { code: 'calm-otter-47', key: 'key', ...body }));
});

test.each(all)('an archive in format 1 is imported on $name with its marks, waivers and links', async (kind) => {
  await kind.empty();
  const { post } = await classIn(await kind.open());
  // The release with that format wrote this file. Never change it.
  const teacher = await importClass(post, new Blob([readFileSync(new URL('archive-format-1.jsonl', import.meta.url))]));
  await expectTermKept((name, body) => post(name, { ...teacher, ...body }));
  expect(await post('rejoin', { token: 'pO1VPCI8uHh9fa2f9nT8qQ' })).toMatchObject({ name: 'Ann 2' });
});

test("other users can't read the database, even if an earlier release let them", async () => {
  const folder = mkdtempSync(join(tmpdir(), 'class-stored-'));
  const file = join(folder, 'class.db');
  const modesWhileOpen = async (): Promise<string[]> => {
    const database = openSqlite(file);
    await new Classes(database).create({ keepDays: 1 });
    const modes = readdirSync(folder).map((name) => (statSync(join(folder, name)).mode & 0o777).toString(8));
    await database.close();
    return modes;
  };
  expect(await modesWhileOpen()).toEqual(['600', '600', '600']);
  chmodSync(file, 0o644);
  expect(await modesWhileOpen()).toEqual(['600', '600', '600']);
  chmodSync(file, 0o640);
  expect(await modesWhileOpen()).toEqual(['640', '640', '640']);
  rmSync(folder, { recursive: true });
});

test('the file keeps nothing of a class that has ended', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'class-stored-'));
  const database = openSqlite(join(folder, 'class.db'));
  const classes = new Classes(database);
  const { code, key } = await classes.create({ keepDays: 1 });
  await classes.join(code, { name: 'Grace Hopper', language: 'en' });
  const holdsName = (): boolean =>
    readdirSync(folder).some((file) => readFileSync(join(folder, file)).includes('Grace Hopper'));
  expect(holdsName()).toBe(true);
  await classes.delete(code, key);
  expect(holdsName()).toBe(false);
  await database.close();
  rmSync(folder, { recursive: true });
});

test('a database of a later release is refused, unchanged', () => {
  const folder = mkdtempSync(join(tmpdir(), 'class-stored-'));
  const file = join(folder, 'class.db');
  const later = new DatabaseSync(file);
  later.exec('CREATE TABLE schema_version (version INTEGER NOT NULL); INSERT INTO schema_version VALUES (99)');
  later.close();
  expect(() => openSqlite(file)).toThrow(/newer release.* database version \d+\. .* up to \d+/);
  const again = new DatabaseSync(file);
  expect(again.prepare(`SELECT name FROM sqlite_master WHERE type = 'table'`).all()).toEqual([
    { name: 'schema_version' },
  ]);
  again.close();
  rmSync(folder, { recursive: true });
});

test('a database of an earlier release gets what later ones changed, and a new one too', () => {
  const added = [["ALTER TABLE learners ADD COLUMN seat TEXT NOT NULL DEFAULT ''"], ['CREATE TABLE seats (name TEXT)']];
  for (const [stored, before] of [
    [1, firstFormat],
    [undefined, versionTable],
  ] as const) {
    const database = new DatabaseSync(':memory:');
    database.exec(before);
    database.exec(upToDate('sqlite', stored, added).join(';'));
    expect(database.prepare('SELECT version FROM schema_version').all()).toMatchObject([{ version: 3 }]);
    expect(database.prepare('SELECT seat FROM learners').all()).toHaveLength(stored === undefined ? 0 : 1);
    expect(database.prepare('SELECT name FROM seats').all()).toEqual([]);
    database.close();
  }
  expect(upToDate('sqlite', 3, added)).toEqual([]);
});
