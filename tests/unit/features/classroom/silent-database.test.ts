import { once } from 'node:events';
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { missing } from '../../../support/missing.ts';
import { Classes } from '../../../../src/features/classroom/server/classes.ts';
import { openPostgres } from '../../../../src/features/classroom/server/postgres.ts';
import { hasPostgres, Postgres } from '../../../integration/classroom/postgres.ts';

/** A network between the class server and PostgreSQL, whose present connections can fall silent without an end. */
async function networkTo(socketFolder: string) {
  const open = new Set<Socket>();
  const server = createServer((near) => {
    const far = connect(join(socketFolder, '.s.PGSQL.5432'));
    near.pipe(far).pipe(near);
    for (const end of [near, far]) {
      open.add(end);
      end.on('error', () => undefined).on('close', () => open.delete(end));
    }
  });
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  return {
    url: `postgres://swarmbox@127.0.0.1:${(server.address() as AddressInfo).port}/postgres`,
    silence: () => {
      for (const end of open) end.unpipe().pause();
    },
    close: () => {
      for (const end of open) end.destroy();
      server.close();
    },
  };
}

test(
  'connections to PostgreSQL that fall silent are replaced, and a class goes on',
  { tags: 'slow' },
  async ({ skip }) => {
    if (!hasPostgres()) skip(missing('PostgreSQL', 'a database that falls silent'));
    const postgres = new Postgres();
    await postgres.start();
    const network = await networkTo(new URL(postgres.url).searchParams.get('host')!);
    const database = await openPostgres(network.url, 2_000);
    const classes = new Classes(database);
    try {
      const { code } = await classes.create({ keepDays: 1 });
      await classes.join(code, { name: 'Ann', language: 'en' });
      network.silence();
      // What was on its way fails, so that the learners' pages send it again.
      await expect(classes.join(code, { name: 'Ben', language: 'en' })).rejects.toThrow();
      await classes.join(code, { name: 'Cho', language: 'en' });
      expect((await classes.rows(code))?.rows.map(({ name }) => name)).toContain('Cho');
    } finally {
      network.close();
      await database.close().catch(() => undefined);
      await postgres.leave();
    }
  },
);
