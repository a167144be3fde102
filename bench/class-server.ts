import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { json } from 'node:stream/consumers';
import { Classes } from '../src/features/classroom/server/classes.ts';
import { statement } from '../src/features/classroom/server/database.ts';
import { createClassServer } from '../src/features/classroom/server/http.ts';
import { openPostgres } from '../src/features/classroom/server/postgres.ts';
import { openSqlite } from '../src/features/classroom/server/sqlite.ts';
import { Watchers } from '../src/features/classroom/server/watchers.ts';

/*
 * A server for bench/class.ts in a separate process: `class`, or `bare`, which only commits the rows that it receives.
 * On request it reports its port, memory and computing time.
 */

const [kind, where = ''] = process.argv.slice(2);
const database = await (where.startsWith('postgres:') ? openPostgres(where) : openSqlite(where));
const classes = new Classes(database);
const { handle } = createClassServer({
  classes,
  watchers: new Watchers(classes, database),
  address: () => undefined,
  behindProxy: false,
});

let n = 0;
const server = createServer((request, response) => {
  if (kind === 'class' || !request.url?.endsWith('/save')) {
    handle(request, response);
    return;
  }
  void (json(request) as Promise<Record<string, unknown>>)
    .then((body) =>
      database.write([
        statement(
          'INSERT INTO lines (learner, lab, first, since, lines) VALUES ($1, 1, $2, $3, $4)',
          String(body['token']),
          n++,
          Number(body['since']),
          String(body['lines']),
        ),
      ]),
    )
    .then(() => response.writeHead(200, { 'content-type': 'application/json' }).end('{}'));
});
// Longer than learners pause: if a connection ended while they type, the measurement would fail.
server.keepAliveTimeout = 60_000;
server.listen(0, '127.0.0.1', () => process.send?.({ port: (server.address() as AddressInfo).port }));

export interface Usage {
  /** MB of memory, and milliseconds of computing since the start. */
  readonly memory: number;
  readonly cpu: number;
}

process.on('message', () => {
  const { user, system } = process.cpuUsage();
  const usage: Usage = { memory: process.memoryUsage().rss / 1e6, cpu: (user + system) / 1000 };
  process.send?.(usage);
});
process.on('disconnect', () => process.exit());
