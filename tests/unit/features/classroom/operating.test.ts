import { once } from 'node:events';
import { copyFileSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, request, type IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import {
  backUp,
  openDatabase,
  readAddress,
  readPassword,
} from '../../../../src/features/classroom/cli/server-options.ts';
import type { JoinAnswer } from '../../../../src/features/classroom/model/protocol.ts';
import { connectToClass } from '../../../../src/features/classroom/model/server-connection.ts';
import { Classes } from '../../../../src/features/classroom/server/classes.ts';
import { createClassServer } from '../../../../src/features/classroom/server/http.ts';
import { AttemptLimiter } from '../../../../src/features/classroom/server/slow-down.ts';
import { Watchers } from '../../../../src/features/classroom/server/watchers.ts';

type Teacher = Record<'code' | 'key', string>;
const json = { method: 'POST', headers: { 'content-type': 'application/json' } };

let folder: string;
const at = (name: string): string => join(folder, name);
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'class-operating-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  // Turns the message with which the program would end into an error.
  const printed = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  vi.spyOn(process, 'exit').mockImplementation(() => {
    throw new Error(String(printed.mock.lastCall?.[0]));
  });
  return () => vi.restoreAllMocks();
});

async function start({ file = ':memory:', password }: { file?: string; password?: string } = {}) {
  const database = await openDatabase(file);
  const classes = new Classes(database);
  const options = { classes, watchers: new Watchers(classes, database), address: () => undefined, behindProxy: false };
  const { handle, close } = createClassServer({ ...options, password });
  const server = createServer((...call) => void handle(...call)).listen(0, '127.0.0.1');
  onTestFinished(() => {
    server.close().closeAllConnections();
    return database.close();
  });
  await once(server, 'listening');
  const root = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
  return { database, server, close, api: `${root}class/`, post: connectToClass(root).post };
}

test.each(['GET', 'HEAD'])('%s /class/health succeeds only while the database answers', async (method) => {
  const { api, database } = await start();
  vi.spyOn(database, 'read').mockRejectedValueOnce(new Error('disk I/O error'));
  expect((await fetch(`${api}health`, { method })).status).toBe(503);
  expect((await fetch(`${api}health`, { method })).status).toBe(200);
});

test('creating a class takes the password, and joining it doesn’t', async () => {
  const { api, post } = await start({ password: '열려라 참깨' });
  expect(await (await fetch(api)).json()).toMatchObject({ needsPassword: true });
  const noteWrong = vi.spyOn(AttemptLimiter.prototype, 'noteWrong');
  for (const password of [undefined, '', '열려라', 7])
    await expect(post('create', { password })).rejects.toThrow('wrong password');
  expect(noteWrong).toHaveBeenCalledTimes(4);
  const { code } = await post<Teacher>('create', { password: '열려라 참깨 '.normalize('NFD') });
  expect(JSON.stringify(await post('join', { code }))).not.toContain('password');
});

test('reads a password file as editors save it, and refuses one without a password', () => {
  const read = (text: string, encoding: BufferEncoding = 'utf8'): string => {
    writeFileSync(at('password'), text, encoding);
    return readPassword(at('password'));
  };
  expect([read('a b\n'), read('\ufeffa b\r\n'), read('\ufeffa b\r\n', 'utf16le')]).toEqual(['a b', 'a b', 'a b']);
  expect(() => read('\ufeff\r\n')).toThrow('is empty');
  expect(() => read('a\nb')).toThrow('several lines');
  expect(() => readPassword(at('missing'))).toThrow('no such file');
});

test('--address takes a web address, which may have a path', () => {
  expect(readAddress('HTTPS://Class.example/swarm/')).toBe('https://class.example/swarm');
  for (const text of ['', 'class.example:4321', 'https://class.example/?a'])
    expect(() => readAddress(text)).toThrow('must be a web address');
});

test('a closing server finishes its requests, and ends its streams without ending the class', async () => {
  const { api, post, server, close } = await start();
  const { code, key } = await post<Teacher>('create', {});
  const open = (body: object) => fetch(`${api}board/stream`, { ...json, body: JSON.stringify(body) });
  expect((await open({ code, key: 'wrong' })).status).toBe(403);
  const stream = await open({ code, key });
  const slow = request(`${api}join`, json);
  slow.write('{"code":');
  await once(server, 'request');

  const onClosed = vi.fn();
  const closing = close().then(onClosed);
  expect(await stream.text()).not.toContain('event: ended');
  expect((await fetch(`${api}health`)).status).toBe(503);
  expect(onClosed).not.toHaveBeenCalled();
  const [answer] = (await once(slow.end(`"${code}"}`), 'response')) as [IncomingMessage];
  expect(answer.statusCode).toBe(200);
  await closing;
});

test('a running server’s backup restores its classes', async () => {
  const { post } = await start({ file: at('class.db') });
  const teacher = await post<Teacher>('create', {});
  await post('join', { code: teacher.code, name: 'Ada' });
  await backUp(at('class.db'), at('backup.db'));
  await post('delete', teacher);

  copyFileSync(at('backup.db'), at('restored.db'));
  const restored = await start({ file: at('restored.db') });
  expect(await restored.post('board', teacher)).toMatchObject({ rows: [{ name: 'Ada' }] });
});

test('a backup has nothing that was deleted, even if the database still does', async () => {
  using old = new DatabaseSync(at('old.db'));
  old.exec("CREATE TABLE learners AS SELECT 'Ada Lovelace' AS name; DELETE FROM learners WHERE name > ''");
  await backUp(at('old.db'), at('copy.db'));
  expect(['old.db', 'copy.db'].map((name) => readFileSync(at(name)).includes('Lovelace'))).toEqual([true, false]);
});

test('restoring a backup revives no link that was replaced or withdrawn since', async () => {
  const { post } = await start({ file: at('class.db') });
  const teacher = await post<Teacher>('create', {});
  const [ann, ben] = [await post<JoinAnswer>('join', teacher), await post<JoinAnswer>('join', { code: teacher.code })];
  await post('replace-assistant', teacher);
  const assistant = { ...teacher, ...(await post<Teacher>('assistant', teacher)) };
  await backUp(at('class.db'), at('restored.db'));
  await post('replace-link', { ...teacher, learner: ben.id });
  await post('withdraw-assistant', teacher);
  const newKey = 'abcdefghij-_0123456789';
  await post('replace-key', { ...teacher, newKey });

  copyFileSync(at('class.db.withdrawn'), at('restored.db.withdrawn'));
  const restored = await start({ file: at('restored.db') });
  for (const old of [teacher, assistant]) await expect(restored.post('board', old)).rejects.toThrow('not allowed');
  await expect(restored.post('rejoin', ben)).rejects.toThrow('no such learner');
  expect(await restored.post('rejoin', ann)).toMatchObject({ id: ann.id });
  expect(await restored.post('board', { ...teacher, key: newKey })).toMatchObject({ whole: true });
});

test('a backup never creates, upgrades or overwrites a database', async () => {
  const old = new DatabaseSync(at('old.db'));
  old.exec('CREATE TABLE schema_version AS SELECT 1 AS version; CREATE TABLE learners (id)');
  old.close();
  const before = readFileSync(at('old.db'));
  writeFileSync(at('empty.db'), '');
  await backUp(at('old.db'), at('copy.db'));
  await expect(backUp(at('old.db'), at('copy.db'))).rejects.toThrow('already exists');
  await expect(backUp(at('old.db'), at('no/copy.db'))).rejects.toThrow('The folder');
  await expect(backUp(at('missing.db'), at('new.db'))).rejects.toThrow("doesn't exist");
  await expect(backUp(at('empty.db'), at('new.db'))).rejects.toThrow("isn't a class server's database");
  await expect(backUp('postgres://db/class', at('new.db'))).rejects.toThrow('pg_dump');
  expect(readdirSync(folder).sort()).toEqual(['copy.db', 'empty.db', 'old.db']);
  expect(readFileSync(at('old.db'))).toEqual(before);
});
