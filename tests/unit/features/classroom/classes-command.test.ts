// @module-tag slow
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { ownPassword } from '../../../../src/features/classroom/server/operator.ts';
import { openSqlite } from '../../../../src/features/classroom/server/sqlite.ts';
import { classIn } from './people-class.ts';

test("an operator lists a running server's classes, reissues a teacher's link, and deletes a class", async () => {
  const folder = mkdtempSync(join(tmpdir(), 'classes-command-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'class.db');
  const classes = (line: string): string => {
    const args = ['src/bin/swarmbox.ts', 'classes', ...line.split(' '), '--database', file];
    const { stdout, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
    return stdout + stderr;
  };
  const room = await classIn(openSqlite(file));
  const { code } = room;
  await room.join('Ann');
  expect(classes('list')).toMatch(new RegExp(`\\n${code} +1 +1970-01-01 +ended 1970-01-08\\n`));

  const [, key] = /^https:\/\/class\.example\/en\/board\/#.+\.(.+)/.exec(
    classes(`link ${code} --address https://class.example`),
  )!;
  await expect(room.ask('board')).rejects.toThrow('not allowed');
  expect(classes(`delete ${code}`)).toContain('Add --yes');
  expect(await room.post('board', { code, key })).toMatchObject({ rows: [{ name: 'Ann' }] });
  expect(classes(`delete ${code} --yes`)).toContain('Deleted');
  expect(await room.database.read('SELECT id FROM learners')).toEqual([]);
});

test('each database has a password of its own, which stays', async () => {
  const [one, other] = [openSqlite(':memory:'), openSqlite(':memory:')];
  const [first, again, others] = await Promise.all([one, one, other].map(ownPassword));
  expect([again, others === first]).toEqual([first, false]);
});
