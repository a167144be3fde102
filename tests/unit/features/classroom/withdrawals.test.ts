// @module-tag slow
import { appendFileSync, existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, onTestFinished, test } from 'vitest';
import { Classes } from '../../../../src/features/classroom/server/classes.ts';
import { statement, type Database, type Value } from '../../../../src/features/classroom/server/database.ts';
import { hash } from '../../../../src/features/classroom/server/secrets.ts';
import { withJournal } from '../../../../src/features/classroom/server/withdrawals.ts';
import { kinds } from './databases.ts';
import { classIn } from './people-class.ts';

const all = kinds();
const folder = mkdtempSync(join(tmpdir(), 'class-withdrawals-'));
afterAll(async () => {
  await Promise.all(all.map(({ leave }) => leave()));
  rmSync(folder, { recursive: true });
});

/** Returns a function that restores the tables with links in them. */
async function backUp(database: Database): Promise<() => Promise<unknown>> {
  const tables = await Promise.all(
    ['classes', 'learners', 'withdrawals'].map(async (table) => [
      statement(`DELETE FROM ${table}`),
      ...(await database.read<Record<string, Value>>(`SELECT * FROM ${table}`)).map((row) => {
        const values = Object.values(row);
        return statement(`INSERT INTO ${table} VALUES (${values.map((_, i) => `$${i + 1}`).join()})`, ...values);
      }),
    ]),
  );
  return () => database.write(tables.flat());
}

describe.each(all)('on $name', ({ name, open }) => {
  async function server(file: string): Promise<Database> {
    return withJournal(await open(), join(folder, `${name} ${file}`));
  }

  async function classesOf(file: string): Promise<Classes> {
    const database = await server(file);
    onTestFinished(() => database.close());
    return new Classes(database);
  }

  test('after a restore, any server’s journal withdraws the links again, even if another server did it first', async () => {
    const { database, ask, join: enroll, code, key } = await classIn(await server('first'));
    const [ann, ben] = [await enroll('Ann'), await enroll('Ben')];
    const restore = await backUp(database);
    await ask('replace-link', { learner: ben.id });
    const newKey = 'abcdefghij-_0123456789';
    await ask('replace-key', { newKey });
    await classesOf('second');
    await restore();

    const restored = await classesOf('second');
    await expect(restored.roleOf(code, key)).rejects.toThrow('not allowed');
    await expect(restored.rejoin(ben.token)).rejects.toThrow('no such learner');
    expect([await restored.roleOf(code, newKey), (await restored.rejoin(ann.token)).id]).toEqual(['teacher', ann.id]);
  });

  test('a server whose journal is behind doesn’t bring an assistant’s link back', async () => {
    const { ask, code } = await classIn(await open());
    await ask('replace-assistant');
    const { key } = await ask<{ key: string }>('assistant');
    await (await server('behind')).close();
    await ask('withdraw-assistant');
    await expect((await classesOf('behind')).roleOf(code, key)).rejects.toThrow('not allowed');
  });

  test('the journal of an earlier release still counts', async () => {
    const { code, key } = await classIn(await open());
    const line = { code, from: hash(key), to: hash('new'), assistantSalt: null, assistantHash: null };
    appendFileSync(join(folder, `${name} earlier`), `\n${JSON.stringify(line)}\n{"code":"cut sh`);
    expect(await (await classesOf('earlier')).roleOf(code, 'new')).toBe('teacher');
  });

  test('a running server notes a withdrawal that wasn’t made through its journal', async () => {
    const database = await open();
    await withJournal(database, join(folder, `${name} listening`));
    const { ask, code } = await classIn(database);
    await ask('replace-assistant');
    const file = join(folder, `${name} listening`);
    await expect.poll(() => existsSync(file) && readFileSync(file, 'utf8')).toContain(code);
  });
});
