// @module-tag slow
import { spawnSync } from 'node:child_process';
import { mkdtempDisposableSync, readdirSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { expect, it } from 'vitest';
import { openSqlite } from '../../../src/features/classroom/server/sqlite.ts';

const newFolder = () => mkdtempDisposableSync(join(tmpdir(), 'long-work-'));

/** Runs the command as if on a terminal, after some code. Its temporary files go into its own folder. */
function swarmbox(cwd: string, args: readonly string[], code = '') {
  const preload = `data:text/javascript,${encodeURIComponent(`process.stderr.isTTY = true; ${code}`)}`;
  return spawnSync(process.execPath, ['--import', preload, resolve('scripts/swarmbox.mjs'), ...args], {
    cwd,
    encoding: 'utf8',
    env: { ...process.env, TMPDIR: cwd },
  });
}

const erase = '\r\u001b[K';

it.each([
  [['lab', 'true', 'sleep 1'], 'Running sleep 1 (1 of 2 done) …'],
  [['lab', '--why', 'swarm-worker1'], 'Explaining swarm-worker1 …'],
  [['prove', 'one.json'], 'Proving one.json (0 of 1 done) …'],
])('%j shows what it is doing, and erases that', (args, line) => {
  using folder = newFolder();
  const step = {
    title: 'A',
    checks: [{ service: 'web', running: 1 }],
    solution: ['docker service create --name web nginx'],
  };
  writeFileSync(join(folder.path, 'one.json'), JSON.stringify({ steps: [step] }));
  const { stderr, status } = swarmbox(folder.path, args);
  expect(stderr).toContain(line);
  expect([stderr.endsWith(erase), status]).toEqual([true, 0]);
});

// Windows has no signals that a program could send itself and catch.
const withSignals = it.runIf(process.platform !== 'win32');

withSignals('a backup counts its megabytes, and Ctrl-C ends it without leaving a partial copy', async () => {
  using folder = newFolder();
  const path = join(folder.path, 'class.db');
  await openSqlite(path).close();
  using database = new DatabaseSync(path);
  database.exec('CREATE TABLE filler AS SELECT zeroblob(30e6)');
  const interrupt = `
    const { write } = process.stderr;
    process.stderr.write = (text) => {
      if (text.includes('of 30 MB')) process.kill(process.pid, 'SIGINT');
      return write.call(process.stderr, text);
    };`;
  const { stderr, signal } = swarmbox(folder.path, ['class', '--database', 'class.db', '--backup', 'copy'], interrupt);
  expect(readdirSync(folder.path).filter((name) => name.startsWith('copy'))).toEqual([]);
  expect([stderr, signal]).toEqual([expect.stringMatching(/Backing up class.db \(\d+ of 30 MB\) …/), 'SIGINT']);
  expect(stderr).not.toContain("Can't");
});

withSignals.each([
  ['before a server listens', ''],
  ['after a server has cleaned up', "endWhenTold(() => setTimeout(10).then(() => console.log('cleaned')));"],
])('Ctrl-C removes a temporary folder %s', (_, server) => {
  using folder = newFolder();
  const program = `
    import { setTimeout } from 'node:timers/promises';
    import { endWhenTold, temporaryFolder } from '${new URL('../../../src/cli/shutdown.ts', import.meta.url).href}';
    temporaryFolder('site-');
    ${server}
    process.kill(process.pid, 'SIGINT');
    await setTimeout(30_000);
    console.log('went on');`;
  const options = { encoding: 'utf8', env: { ...process.env, TMPDIR: folder.path } } as const;
  const { stdout, stderr } = spawnSync(process.execPath, ['--input-type=module', '-e', program], options);
  expect([readdirSync(folder.path), stdout, stderr]).toEqual([[], server && 'cleaned\n', '']);
});
