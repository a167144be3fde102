import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { converted, shop } from './project.ts';

/** The result's folder, in which blocks of DEPLOY.md run with a shell function for Docker. */
function server(...project: Parameters<typeof converted>) {
  const { files, file } = converted(...project);
  const blocks = [...file('DEPLOY.md').matchAll(/```sh\n([^`]*)```/g)].map(([, block]) => block!);
  const folder = mkdtempDisposableSync(join(tmpdir(), 'guide-'));
  const unpack = (): void => {
    for (const { path, content } of files) if (!path.includes('/')) writeFileSync(join(folder.path, path), content);
  };
  const bash = (script: string, docker = ':'): string =>
    spawnSync('bash', ['-c', `OLD_SERVER=old STACK_PROJECT=$PWD; docker() { ${docker}; }\n${script}`], {
      cwd: folder.path,
      encoding: 'utf8',
    }).stdout;
  unpack();
  return {
    ...folder,
    unpack,
    run: (part: string, docker?: string, then = '') =>
      bash(blocks.find((block) => block.includes(part))! + then, docker),
    read: (path: string) => readFileSync(join(folder.path, path), 'utf8'),
    variable: (name: string) => bash(`. ./variables.sh 2>/dev/null; printf %s "$${name}"`),
  };
}

it('keeps the last backup if the next one fails', () => {
  using at = server(shop);
  at.run('pg_dumpall', 'echo orders');
  at.run('pg_dumpall', 'return 1');
  expect(at.read('backups/db.dump')).toBe('orders\n');
});

it("leaves the app running if there's nothing to restore, or no database to restore it to", () => {
  using at = server(shop);
  expect(at.run('psql -q', 'echo "$1 $2"; [ "$2" != rm ]')).not.toContain('service rm');
  at.run('pg_dumpall', 'echo orders');
  expect(at.run('psql -q', 'echo "$1 $2"; [ "$1" = ps ]')).not.toContain('service rm');
  expect(at.run('psql -q', 'echo "$1 $2"; [ "$2" != rm ]')).toContain('service rm');
});

it("keeps the release and the database's version when a newer result is unpacked over it", () => {
  using at = server(shop);
  at.run('STACK_DIGEST_DB', 'echo postgres@sha256:16');
  at.run('date +');
  at.unpack();
  expect([at.variable('STACK_DIGEST_DB'), at.variable('STACK_RELEASE')]).toEqual([
    '@sha256:16',
    expect.stringMatching(/^\d{8}-\d{6}$/),
  ]);
  at.run('cp previous-release.txt');
  expect(at.variable('STACK_RELEASE')).toBe('1');
});

const moved = { choices: { data: 'move' } };
const withData = `services:
  app: { image: "app:1", volumes: ["./uploads:/uploads"] }
  db: { image: postgres, volumes: ["data:/var/lib/postgresql"] }
  cache: { image: "redis:7" }
volumes: { data: }`;

/** A Docker that logs its calls. The old server has its volumes and a container, and this one has no volume. */
const logging = (more = ''): string =>
  `echo "$*" >> calls; case "$*" in ${more} *' ps '*|ps*) echo app;; 'volume inspect'*) return 1;; esac`;

it('takes data from the container of a service, and not from one that `compose run` left behind', () => {
  using at = server(shop);
  at.run('pg_dumpall', 'case "$*" in ps*oneoff=False*) echo own;; ps*) echo leftover; echo own;; *) echo "$2";; esac');
  expect(at.read('backups/db.dump')).toBe('own\n');
});

it.each([
  ['a job', 'migrate: { build: . }'],
  ['a client', 'backup: { build: ., restart: always, depends_on: [db] }'],
])("doesn't take %s that is built on a database's image for a database", (_, service) => {
  const { file } = converted({
    'compose.yaml': `services: { db: { image: "postgres:16" }, ${service} }`,
    Dockerfile: 'FROM postgres:16\nCMD ["/run.sh"]',
  });
  expect(new Set(file('DEPLOY.md').match(/\w+\.dump/g))).toEqual(new Set(['db.dump']));
});

it.each([
  ['nothing is in the way', '', true],
  ['a volume is here already', "'volume inspect'*shop_data) ;;", false],
  ['the app has moved already', "*' ps '*) ;;", false],
])('only copies data where it overwrites none: %s', (_, answers, isCopied) => {
  using at = server(withData, moved);
  at.run('compose -p shop stop', logging(answers));
  expect(['shop stop', 'tar -xpf', 'shop down'].map((part) => at.read('calls').includes(part))).toEqual(
    Array(3).fill(isCopied),
  );
});

it.each([
  ['is empty', [], true],
  ['has files', ['.photo'], false],
])("doesn't mix the old server's files with a folder here that %s", (_, files, isCopied) => {
  using at = server(withData, moved);
  mkdirSync(join(at.path, 'uploads'));
  for (const name of files) writeFileSync(join(at.path, 'uploads', name), '');
  expect(at.run('compose -p shop stop', logging()).includes('/uploads: ')).toBe(!isCopied);
  expect(at.read('calls').includes('shop stop')).toBe(isCopied);
});

it.each([
  ["a plugin's volume", 'files:/files', 'driver: rexray/ebs', 'shop_files'],
  ['a volume on a disk of its own', 'files:/files', 'driver_opts: { type: ext4, device: /dev/sdb1 }', 'shop_files'],
  ["the project's folder", '.:/files', '', '"${STACK_PROJECT}"'],
])("says that it doesn't copy %s", (_, mount, volume, name) => {
  const project = `services: { app: { image: "app:1", volumes: ["${mount}"] } }\nvolumes: { files: { ${volume} } }`;
  const guide = converted(project, { choices: { ...moved.choices, 'app.mount./files': 'node' } }).file('DEPLOY.md');
  expect(guide).not.toContain('tar -xpf');
  expect(/don't copy these.*\n\n```\n(.*)/.exec(guide)?.[1]).toBe(name);
});

it.each([
  ['local', true],
  ['rexray/ebs', false],
  ['local nfs', false],
])("only copies an external volume if it's a plain one: %s", (storage, isCopied) => {
  using at = server(withData.replace('{ data: }', '{ data: { external: true } }'), moved);
  const printed = at.run('compose -p shop stop', logging(`*Driver*) echo ${storage};;`));
  expect(printed.includes('data has a driver')).toBe(!isCopied);
  expect(at.read('calls').includes('shop stop')).toBe(isCopied);
});

it('numbers only the steps that have something to do', () => {
  const guide = converted('services: { web: { image: "nginx:1.27" } }').file('DEPLOY.md');
  expect(guide.match(/(?<=^## ).*/gm)).toEqual([
    '1. Prepare the nodes',
    '2. Move the data',
    '3. Deploy',
    '4. Check',
    '5. Release',
    '6. Roll back',
  ]);
  expect(guide).not.toMatch(/step \d/);
});

it.each([{}, moved])("goes back to Compose with the stack's data and versions: %j", (options) => {
  const { file } = converted(withData, options);
  expect(parse(file('kept.yml'))).toEqual({
    services: {
      app: { image: 'app:1${STACK_DIGEST_APP:-}', hostname: '${STACK_HOSTNAME_APP}' },
      cache: {
        image: 'redis:7${STACK_DIGEST_CACHE:-}',
        hostname: '${STACK_HOSTNAME_CACHE}',
        volumes: ['cache-data:/data'],
      },
      db: { image: 'postgres${STACK_DIGEST_DB:-}', hostname: '${STACK_HOSTNAME_DB}' },
    },
    volumes: { 'cache-data': { name: 'shop_cache-data' } },
  });
  using at = server(withData, options);
  at.run('stack rm', 'echo "$STACK_NAME $*" >> calls');
  expect(at.read('calls')).toMatch(/^shop compose .* -f kept.yml up -d$/m);
});

it('moves the data of a service that stays with Compose too', () => {
  const { file } = converted(
    `services:
  app: { image: "app:1" }
  db: { image: "mysql:8", privileged: true, volumes: ["dumps:/dumps", "/srv/import:/import", "/dev:/dev"] }
volumes: { dumps: }`,
    { choices: { 'db.unsupported': 'outside', data: 'move' } },
  );
  expect(file('DEPLOY.md').match(/(?<=-i -v )[^:]+/g)).toEqual(['shop_dumps', '/srv', 'shop_db-var-lib-mysql']);
  expect(file('DEPLOY.md')).toContain('-f kept.yml -f outside.yml up -d --no-deps db');
  expect(file('kept.yml')).toContain('db-var-lib-mysql:/var/lib/mysql');
});

it.each([
  ['team', 'docker login\n'],
  ['localhost/team', 'docker login localhost\n'],
  ['registry.example:5000', 'docker login registry.example:5000\n'],
])('logs in to the registry of %s', (registry, command) => {
  expect(converted(shop, { registry }).file('DEPLOY.md')).toContain(command);
});

it("starts Compose only when the stack's containers have let go of the data", () => {
  using at = server(shop);
  at.run('stack rm', '[ "$1" != ps ] || [ -e seen ] || { touch seen; echo db; }; echo "$1" >> calls');
  expect(at.read('calls')).toMatch(/^ps$[^]*^ps$[^]*^compose$/m);
});

it("fails if a copy breaks off, and leaves the shell's options as they were", () => {
  using at = server(withData, moved);
  expect(at.run('compose -p shop stop', logging("*'tar -cf'*) return 1;;"), 'shopt -po pipefail')).toContain('set +o');
  expect(at.read('calls')).not.toContain('shop down');
});

const withOutside = [
  'services: { db: { image: "postgres:16" }, gpu: { image: "app:1", privileged: true } }',
  { choices: { 'gpu.unsupported': 'outside' } },
] as const;

it("takes a service that stays with Compose off the stack's network before that is removed", () => {
  using at = server(...withOutside);
  at.run('stack rm', 'echo "$*" >> calls');
  expect(at.read('calls')).toMatch(/^compose -p shop rm --stop --force gpu\nstack rm/);
});

it('stops a service that stays with Compose while a database is restored', () => {
  using at = server(...withOutside);
  at.run('pg_dumpall');
  at.run('psql -q', 'echo "$*" >> calls');
  expect(at.read('calls')).toMatch(/compose -p shop stop gpu\n[^]*psql[^]*compose -p shop start gpu\n/);
});

it.each([
  ['/var/lib/postgresql', true],
  ['/var/lib/postgresql/data', false],
])('only moves a PostgreSQL without a version if the stack has its data in %s', (folder, isMoved) => {
  using at = server('services: { db: { image: postgres } }');
  const said = at.run('compose -p shop stop', logging(`inspect*) echo ${folder};;`));
  expect([at.read('calls').includes('shop stop'), said.includes('convert again')]).toEqual([isMoved, !isMoved]);
});
