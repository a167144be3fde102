import { spawnSync } from 'node:child_process';
import { mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { converted, shop } from './project.ts';

const { files, file } = converted(shop);
const blocks = [...file('DEPLOY.md').matchAll(/```sh\n([^`]*)```/g)].map(([, block]) => block!);

/** The result's folder, in which blocks of DEPLOY.md run with a shell function for Docker. */
function server() {
  const folder = mkdtempDisposableSync(join(tmpdir(), 'guide-'));
  const unpack = (): void => {
    for (const { path, content } of files) if (!path.includes('/')) writeFileSync(join(folder.path, path), content);
  };
  const bash = (script: string, docker = ':'): string =>
    spawnSync('bash', ['-c', `docker() { ${docker}; }\n${script}`], { cwd: folder.path, encoding: 'utf8' }).stdout;
  unpack();
  return {
    ...folder,
    unpack,
    run: (part: string, docker?: string) =>
      bash(
        blocks.find((block) => block.includes(part))!,
        docker,
      ),
    variable: (name: string) => bash(`. ./variables.sh 2>/dev/null; printf %s "$${name}"`),
  };
}

it('keeps the last backup if the next one fails', () => {
  using at = server();
  at.run('pg_dumpall', 'echo orders');
  at.run('pg_dumpall', 'return 1');
  expect(readFileSync(join(at.path, 'backups/db.dump'), 'utf8')).toBe('orders\n');
});

it("leaves the app running if there's nothing to restore, or no database to restore it to", () => {
  using at = server();
  expect(at.run('psql -q', 'echo "$1 $2"; [ "$2" != rm ]')).not.toContain('service rm');
  at.run('pg_dumpall', 'echo orders');
  expect(at.run('psql -q', 'echo "$1 $2"; [ "$1" = ps ]')).not.toContain('service rm');
  expect(at.run('psql -q', 'echo "$1 $2"; [ "$2" != rm ]')).toContain('service rm');
});

it("keeps the release and the database's version when a newer result is unpacked over it", () => {
  using at = server();
  at.run('STACK_IMAGE_DB', 'echo postgres@sha256:16');
  at.run('date +');
  at.unpack();
  expect([at.variable('STACK_IMAGE_DB'), at.variable('STACK_RELEASE')]).toEqual([
    'postgres@sha256:16',
    expect.stringMatching(/^\d{8}-\d{6}$/),
  ]);
  at.run('cp previous-release.txt');
  expect(at.variable('STACK_RELEASE')).toBe('1');
});
