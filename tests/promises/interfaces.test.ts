import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { Classes } from '../../src/features/classroom/server/classes.ts';
import { createClassServer } from '../../src/features/classroom/server/http.ts';
import { openSqlite } from '../../src/features/classroom/server/sqlite.ts';
import { Watchers } from '../../src/features/classroom/server/watchers.ts';
import { attributes } from '../../src/embed/element/attributes.ts';
import { subjects } from '../../src/lessons/checks/reading/table.ts';
import released from './released.json' with { type: 'json' };

/* The names that the released manual shows. Add to released.json when you release. Removing one takes an upgrade step in the changelog. */

const missingFrom = (present: readonly string[], promised: string): string[] =>
  promised.split(' ').filter((name) => name !== '' && !present.includes(name));

test('the library keeps its exports', async () => {
  expect(missingFrom(Object.keys(await import('../../src/library/index.ts')), released.libraryExports)).toEqual([]);
});

test.each(Object.entries(released.flags))('swarmbox %s keeps its flags', { tags: 'slow' }, (command, flags) => {
  const args = ['scripts/swarmbox.mjs', ...(command === '' ? [] : [command]), '--help'];
  const help = execFileSync(process.execPath, args, { encoding: 'utf8' });
  expect(missingFrom(help.match(/--[a-z-]+/g) ?? [], flags)).toEqual([]);
});

test('<swarm-lab> keeps its attributes', () => {
  expect(missingFrom(attributes, released.embedAttributes)).toEqual([]);
});

test.each(Object.entries(released.namedChecks))('checks of a %s keep their fields', (subject, fields) => {
  expect(missingFrom(Object.keys(subjects[subject]?.fields ?? {}), fields)).toEqual([]);
});

test('the class server keeps its routes', async () => {
  const database = openSqlite(':memory:');
  const classes = new Classes(database);
  const { handle } = createClassServer({
    classes,
    watchers: new Watchers(classes, database),
    address: () => undefined,
    behindProxy: false,
  });
  const server = createServer((request, response) => void handle(request, response)).listen(0, '127.0.0.1');
  onTestFinished(async () => {
    server.close();
    await database.close();
  });
  await once(server, 'listening');
  const root = `http://127.0.0.1:${(server.address() as AddressInfo).port}/class/`;

  const answered: string[] = [];
  for (const route of ['no-such-route', ...released.classRoutes.split(' ')]) {
    const request = { method: 'POST', headers: { 'content-type': 'application/json' }, body: '{}' };
    if ((await fetch(root + route, request)).status !== 404) answered.push(route);
  }
  expect(answered.join(' ')).toBe(released.classRoutes);
});
