import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { resolve } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import manifest from '../../package.json' with { type: 'json' };
import { Classes } from '../../src/features/classroom/server/classes.ts';
import { createClassServer } from '../../src/features/classroom/server/http.ts';
import { openSqlite } from '../../src/features/classroom/server/sqlite.ts';
import { Watchers } from '../../src/features/classroom/server/watchers.ts';
import { attributes } from '../../src/embed/element/attributes.ts';
import { signatures } from '../../src/lessons/checks/reading/positional.ts';
import { subjects } from '../../src/lessons/checks/reading/table.ts';
import type { Predicate } from '../../src/lessons/index.ts';
import * as lessons from '../../src/lessons/index.ts';
import released from './released.json' with { type: 'json' };

/* What released versions offer must stay. Add to released.json when you release, and never remove anything from it. */

const missingFrom = (present: readonly string[], promised: string): string[] =>
  promised.split(' ').filter((name) => name !== '' && !present.includes(name));

test.each(Object.entries(released.exports))('%s keeps its exports', async (file, names) => {
  expect(missingFrom(Object.keys(await import(resolve(file))), names)).toEqual([]);
});

test('the npm scripts stay', () => {
  expect(missingFrom(Object.keys(manifest.scripts), released.npmScripts)).toEqual([]);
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

test('positional checks keep their names', () => {
  expect(missingFrom(Object.keys(signatures), released.positionalChecks)).toEqual([]);
});

test('the checks that a lab.ts imports keep the names by which its near misses refer to them', () => {
  for (const [name, call] of Object.entries(released.predicateNames)) {
    const [exported, ...args] = parse(call) as [keyof typeof lessons, ...unknown[]];
    const check = lessons[exported] as Predicate | ((...args: unknown[]) => Predicate);
    expect((typeof check === 'function' ? check(...args) : check).name).toBe(name);
  }
});

test('a lab.ts can still fill in the messages of checks, and write plurals as before', () => {
  // oxlint-disable-next-line typescript/no-deprecated -- former names are promises too
  const { fill, messages, say } = lessons;
  expect(say(messages['bodies']!, { S: 'web', H: 'a', have: 1, want: 2 }).en).toBe(
    'a runs 1 web container, but it should run 2.',
  );
  expect(fill('{n|task/tasks} {n:is/are} up', { n: 2 }, 'en')).toBe('2 tasks are up');
  expect(fill('{n:변수가/변수들이} {name|을/를}', { n: 2, name: 'web' }, 'ko')).toBe('변수들이 web을');
});

test('the class server keeps its routes', async () => {
  const database = await openSqlite(':memory:');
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
