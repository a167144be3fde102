import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, onTestFinished, test, vi } from 'vitest';
import { connectToClass } from '../../../../src/features/classroom/model/server-connection.ts';
import { Classes } from '../../../../src/features/classroom/server/classes.ts';
import type { Database } from '../../../../src/features/classroom/server/database.ts';
import { ErrorLog } from '../../../../src/features/classroom/server/error-log.ts';
import { createClassServer } from '../../../../src/features/classroom/server/http.ts';
import { openSqlite } from '../../../../src/features/classroom/server/sqlite.ts';
import { Watchers } from '../../../../src/features/classroom/server/watchers.ts';

/** A class server whose database fails on request. */
async function startServer() {
  const state = { time: 0, down: [] as ('read' | 'write')[], lines: [] as string[] };
  const working = openSqlite(':memory:');
  // Node reports a refused connection to a name with several addresses like this, without a message.
  const fail = (): Promise<never> => Promise.reject(Object.assign(new AggregateError([]), { code: 'ECONNREFUSED' }));
  const failing: Database = {
    ...working,
    read: (...all) => (state.down.includes('read') ? fail() : working.read(...all)),
    write: (...all) => (state.down.includes('write') ? fail() : working.write(...all)),
  };
  const log = new ErrorLog(
    (line) => state.lines.push(line),
    () => state.time,
  );
  const database = log.watch(failing);
  const classes = new Classes(database);
  const { handle } = createClassServer({
    classes,
    watchers: new Watchers(classes, database),
    address: () => undefined,
    behindProxy: false,
    onError: (error) => log.requestFailed(error),
  });
  const server = createServer(handle).listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(async () => {
    server.close().closeAllConnections();
    await database.close();
  });
  const { post } = connectToClass(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`);
  return { state, classes, post };
}

test('a database that is down is logged at once, then once a minute, and when it is back', async () => {
  const { state, post } = await startServer();
  state.down = ['read', 'write'];
  for (; state.time <= 70_000; state.time += 10_000) await expect(post('create', {})).rejects.toThrow('503');
  state.down = [];
  await post('create', {});
  await post('create', {});
  expect(state.lines).toEqual([
    'Cannot write to the database: ECONNREFUSED',
    'Cannot write to the database: ECONNREFUSED (6 failures since the last report)',
    'Writing to the database works again.',
  ]);
});

test('a database that comes and goes does not flood the log, and a read does not count as a write', async () => {
  const { state, classes } = await startServer();
  for (let i = 0; i < 10; i++) {
    state.down = ['write'];
    await expect(classes.create({ keepDays: 1 })).rejects.toThrow();
    await classes.sweep();
    expect(state.lines).toHaveLength(i === 0 ? 1 : 2);
    state.down = [];
    await classes.create({ keepDays: 1 });
  }
});

test('an unexpected error is logged with its stack, but a refused request is not', async () => {
  const { state, classes, post } = await startServer();
  await expect(post('rejoin', { token: 'x' })).rejects.toThrow('no such learner');
  vi.spyOn(classes, 'create').mockRejectedValue(new TypeError('a bug'));
  await expect(post('create', {})).rejects.toThrow('503');
  expect(state.lines).toEqual([expect.stringMatching(/^A request failed: TypeError: a bug\n +at /)]);
});
