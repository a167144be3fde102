import { afterEach, expect, test, vi } from 'vitest';
import { Classes } from '../../../../src/features/classroom/server/classes.ts';
import { openSqlite } from '../../../../src/features/classroom/server/sqlite.ts';
import { Watchers } from '../../../../src/features/classroom/server/watchers.ts';

afterEach(() => vi.useRealTimers());

test('a slow read of a class does not replace newer rows on the board', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout'] });
  const database = openSqlite(':memory:');
  const classes = new Classes(database);
  const { code, key } = await classes.create({ keepDays: 1 });
  const before = await classes.rows(code);
  const slow = new Promise<typeof before>((done) => setTimeout(() => done(before), 1_000));
  vi.spyOn(classes, 'rows').mockReturnValueOnce(slow);
  const shown: boolean[] = [];
  new Watchers(classes, database).watchBoard(code, key, {
    send: ({ doorOpen }) => shown.push(doorOpen),
    end: () => expect.unreachable('the class has ended'),
  });
  await vi.advanceTimersByTimeAsync(0);
  await classes.setDoor(code, key, false);
  await vi.advanceTimersByTimeAsync(2_000);
  expect(shown).toEqual([true, false]);
  await database.close();
});
