import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempDisposableSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { converted, shop } from './project.ts';

/* What goes wrong on the way. tests/integration/rehearsal/deploy follows DEPLOY.md on a real swarm. */

const anonymous = 'a'.repeat(64);

/** A server without a stack, on which each service has one running container that is named after it. */
const usualAnswers = `
  ps*health=*|ps*swarm.service*|ps*namespace*|'service ls'*|'network ls'*) ;;
  ps*compose.service=*) [[ $* =~ service=([a-z]+) ]]; [[ $* != *' -a'* && -e ../stopped ]] || echo "\${BASH_REMATCH[1]}";;
  ps*' -a'*|ps*id=*) echo db;;
  'node ls'*) echo node;;
  *RestartPolicy*) echo db always:0 true db;;
  *'slice .Name'*|*compose.service*) echo "\${@: -1}";;
  *Config.Hostname*) echo 0123abcd;;
  *RepoDigests*) echo postgres@sha256:16;;
  *'{{.Driver}}{{range'*) echo local;;
  'volume inspect shop_data') [ "$server" = old ] || grep -q is_remote=false steps.sh;;
  'volume inspect'*|'network inspect'*) return 1;;
  *'du -sk'*|*SizeRootFs*) echo 4;;
  *'tar -cf'*) tar -cf - -T /dev/null;;
  *'tar --numeric-owner'*) cat >/dev/null;;
  'compose -p shop stop') touch ../stopped;;`;

/** The result's folder, in which blocks of DEPLOY.md run with a shell function for Docker. */
function server(...project: Parameters<typeof converted>) {
  const { files, file } = converted(...project);
  const blocks = [...file('DEPLOY.md').matchAll(/```sh\n([^`]*)```/g)].map(([, block]) => block!);
  const folder = mkdtempDisposableSync(join(tmpdir(), 'guide-'));
  const cwd = join(folder.path, 'swarm');
  const write = (path: string, content: string | Uint8Array): void => writeFileSync(join(cwd, path), content);
  const read = (path: string): string => (existsSync(join(cwd, path)) ? readFileSync(join(cwd, path), 'utf8') : '');
  const unpack = (): void => {
    for (const { path, content } of files) if (!path.includes('/')) write(path, content);
  };
  /** @param answers branches of a `case` on Docker's arguments */
  const bash = (script: string, answers = '') => {
    const docker = `docker() {
      local server=here; if [ "$1" = -H ]; then server=old; shift 2; fi
      echo "$*" >> ../calls; case "$*" in ${answers} ${usualAnswers} esac
    }`;
    write('../calls', '');
    const { status, stdout, stderr } = spawnSync(
      'bash',
      ['-c', `export OLD_SERVER=old; ${docker}; export -f docker\n${script}`],
      { cwd, encoding: 'utf8' },
    );
    return { ok: status === 0, said: stdout + stderr, calls: read('../calls') };
  };
  mkdirSync(cwd);
  unpack();
  return {
    ...folder,
    unpack,
    bash,
    read,
    write,
    list: (path: string) => readdirSync(join(cwd, path)),
    run: (part: string, answers?: string) =>
      bash(
        blocks.find((block) => block.includes(part))!,
        answers,
      ),
    variable: (name: string) => bash(`. ./variables.sh 2>/dev/null; printf %s "$${name}"`).said,
  };
}

const database = 'services: { db: { image: postgres, volumes: ["data:/var/lib/postgresql"] } }\nvolumes: { data: }';
const withData = `services:
  app: { image: "app:1", volumes: ["./uploads:/uploads"] }
  db: { image: postgres, volumes: ["data:/var/lib/postgresql"] }
  cache: { image: "redis:7" }
volumes: { data: }`;
const moved = { choices: { data: 'move' } };
const cutover = 'steps.sh cutover &&';
const deployed = "'service ls'*) echo service;;";
const olderPostgres = `*'println .Name .Destination'*) echo ${anonymous} /var/lib/postgresql/data;;`;
const published = "*PortBindings*) echo ' 80/tcp';;";
const hasFiles = "*'-type f'*) echo store/PG_VERSION;;";

describe('an image', () => {
  const project = { 'compose.yaml': 'services: { app: { build: ., env_file: .env } }', '.env': 'KEY=sunflower\n' };
  const having = (file: string): string => `export*) tar -cf - -C .. ./${file};;`;

  it("isn't pushed with the project's env file in it, unless the owner allows that", () => {
    using at = server(project);
    at.write('../.env', project['.env']);
    at.write('../other.env', 'KEY=example\n');
    const isPushed = (file: string): boolean => at.run('docker push', having(file)).calls.includes('push');
    expect([isPushed('.env'), isPushed('other.env')]).toEqual([false, true]);
    at.write('pushable.txt', `${at.variable('STACK_PROJECT')}/.env\n`);
    expect(isPushed('.env')).toBe(true);
  });
});

describe('before anything stops', () => {
  it("shows a container's own files, without their folders and its mounts", () => {
    using at = server(database);
    const diff = String.raw`diff*) printf 'C /app\nA /app/my shop.db\nA /mnt\nD /gone\nC /run\nA /run/pid\n';;`;
    const { ok, said } = at.run('steps.sh check', `${diff} *'{{println .Destination'*) echo /mnt;;`);
    expect([ok, said.match(/(?<=^ {2}).*/gm)]).toEqual([true, ['/app/my shop.db']]);
  });

  it("doesn't list the files that it will copy into a volume", () => {
    using at = server('services: { db: { image: "app:1", volumes: [/app/data] } }');
    const { said } = at.run('steps.sh check', String.raw`diff*) printf 'A /app/data/a.db\nA /app/data.log\n';;`);
    expect(said.match(/(?<=^ {2}).*/gm)).toEqual(['/app/data.log']);
  });

  it.each([
    ["an anonymous volume that the stack doesn't keep", olderPostgres + hasFiles, '"- /var/lib/postgresql/data"'],
    [
      'a published port that only listens on one address',
      `${published} *netstat*) echo tcp 0 0 172.18.0.2:80;;`,
      'port (80)',
    ],
    ['another port that only listens on one address', '*netstat*) echo tcp 0 0 172.18.0.2:8080;;', 'port (8080)'],
    ['an unhealthy container', 'ps*health=*) echo db;;', 'db is unhealthy'],
    ["a service that isn't in the stack", "'container inspect'*compose.service*) echo debug;;", 'no service debug'],
    ['an app without containers', 'ps*) ;;', 'steps.sh install'],
    ["a backup that doesn't fit", "*'du -sk'*) echo 999999999999999;;", 'Make room'],
    [
      "another app on the project's network",
      '*.Scope*) echo local;; ps*network=*) echo 12ab blog;;',
      'network shop_default: blog',
    ],
  ])('refuses %s', (_, answers, message) => {
    using at = server(database);
    const { ok, said, calls } = at.run(cutover, answers);
    expect([ok, said]).toEqual([false, expect.stringContaining(message)]);
    expect(calls).not.toMatch(/^update|shop stop|stack deploy/m);
  });

  it.each([
    ['image', 'ghcr.io/team/shop-db:1'],
    ['secret', 'shop_key_v1'],
  ])("refuses to go on without the stack's %s", (kind, name) => {
    using at = server({
      'compose.yaml': 'services: { db: { build: ., secrets: [key] } }\nsecrets: { key: { file: key } }',
      key: 'hush',
    });
    const { ok, said } = at.run('steps.sh check', `'${kind} inspect'*) return 1;;`);
    expect([ok, said]).toEqual([false, expect.stringContaining(`the ${kind} ${name},`)]);
  });

  it.each(['0.0.0.0:80', ':::80', '172.18.0.2:8080'])(
    'accepts a container named like its service that listens on %s',
    (address) => {
      using at = server(database);
      expect(
        at.run('steps.sh check', `${published} *Hostname*) echo db;; *netstat*) echo tcp 0 0 ${address};;`).ok,
      ).toBe(true);
    },
  );

  it("accepts an anonymous volume that is empty, or that the owner doesn't need", () => {
    using at = server(database);
    expect(at.run('steps.sh check', olderPostgres).ok).toBe(true);
    at.write('disposable.txt', 'db /var/lib/postgresql/data\n');
    expect(at.run('steps.sh check', olderPostgres + hasFiles).ok).toBe(true);
  });

  it.each([
    ['a volume is here already', "'volume inspect shop_data') ;;", 'shop_data already exists'],
    ["a volume isn't a plain one", "*'{{.Driver}}{{range'*) echo local nfs;;", 'shop_data has a driver'],
  ])('copies nothing to another server if %s', (_, answers, message) => {
    using at = server(database, moved);
    const { said, calls } = at.run(cutover, answers);
    expect([said, calls.includes('shop stop')]).toEqual([expect.stringContaining(message), false]);
  });

  it("doesn't replace a folder's files with the old server's", () => {
    using at = server(withData, moved);
    expect(at.bash('mkdir ../uploads; bash steps.sh check').ok).toBe(true);
    at.write('../uploads/.photo', '');
    expect(at.run('steps.sh check').said).toMatch(/already has files at .*\/uploads/);
  });
});

it.each([
  ['several', String.raw`*RepoDigests*) printf 'mirror/postgres@sha256:1\npostgres@sha256:2\n';;`, '@sha256:2'],
  ['none', '*RepoDigests*) ;;', ''],
  [
    "none in containerd's store",
    "*RepoDigests*) ;; *'{{.Image}}'*) echo sha256:3;; *DriverStatus*) echo io.containerd.snapshotter.v1;;",
    '@sha256:3',
  ],
  ['no container', 'ps*service=db*) ;;', ''],
])('records the digest of an image that has %s', (_, answers, digest) => {
  using at = server(database);
  expect([at.run(cutover, answers).ok, at.variable('STACK_DIGEST_DB')]).toEqual([true, digest]);
});

describe('the cutover', () => {
  it('copies the stopped data without a log, and removes no container', () => {
    using at = server(database);
    const { calls } = at.run(cutover);
    expect(calls).toMatch(/^update --restart no db\n[^]*shop stop\n[^]*--log-driver none.*tar -cf[^]*^stack deploy/m);
    expect(calls).not.toMatch(/^rm | down/m);
    expect(at.list('backups/latest')).toEqual(['shop_data.tar']);
  });

  it('starts the app again if a copy breaks off', () => {
    using at = server(withData);
    const { ok, calls } = at.run(cutover, "*shop_data*'tar -cf'*) echo half; return 1;;");
    expect([ok, at.list('backups')]).toEqual([false, []]);
    expect(calls).toMatch(
      /^volume rm -f shop_cache-data\n[^]*^update --restart always db\ncompose -p shop start db\n$/m,
    );
  });

  it('copies nothing the second time, and deploys nothing beside a Compose app that runs again', () => {
    using at = server(withData);
    at.run(cutover);
    expect(at.run(cutover)).toMatchObject({ ok: true, calls: expect.not.stringContaining('tar ') as string });
    expect(at.run(cutover, 'ps*service=db*) echo db;;').calls).not.toContain('stack deploy');
  });

  it('installs an app that never ran', () => {
    using at = server(withData);
    expect([at.bash('bash steps.sh install', 'ps*) ;;').ok, at.run(cutover, 'ps*) ;;').ok]).toEqual([true, true]);
  });
});

it.each([
  ['0/1', false],
  ['1/1 (max 1 per node)', true],
  ['1/1 (0/1 completed)', false],
  ['0/1 (1/1 completed)', true],
])("only removes Compose's containers once the stack is up: %s", (replicas, isRemoved) => {
  using at = server(database);
  const { calls } = at.run('steps.sh finish', `${deployed} 'stack services'*) echo 'shop_db ${replicas}';;`);
  expect(/^rm db$/m.test(calls)).toBe(isRemoved);
});

describe('a backup', () => {
  it('stays the latest if the next one fails, which lets the services run again', () => {
    using at = server(database);
    at.run(cutover);
    const before = at.list('backups');
    const { ok, calls } = at.run('steps.sh back-up', `${deployed} *'tar -cf'*) return 1;;`);
    expect([ok, at.list('backups'), calls]).toEqual([false, before, expect.stringMatching(/shop.data=true.*\n$/)]);
  });

  it("isn't restored if it's missing or damaged, and nothing stops", () => {
    using at = server(database);
    expect(at.run('steps.sh restore', deployed)).toMatchObject({ ok: false, calls: '' });
    at.run(cutover);
    at.write('backups/latest/shop_data.tar', 'damaged'.repeat(200));
    expect(at.run('steps.sh restore', deployed)).toMatchObject({ ok: false, calls: '' });
  });

  it("keeps the services stopped if it's only half restored", () => {
    using at = server(database);
    at.run(cutover);
    const { said, calls } = at.run('steps.sh restore', `${deployed} *'tar --numeric-owner'*) return 1;;`);
    expect([said, calls.includes('data=true')]).toEqual([expect.stringContaining('restore again'), false]);
    for (const step of ['back-up', 'back\n']) expect(at.run(`steps.sh ${step}`, deployed).ok).toBe(false);
  });

  it('leaves out what the app only reads', () => {
    const project = 'services: { app: { image: "app:1", volumes: ["/srv/films:/films:ro", "/srv/db:/db"] } }';
    expect(converted(project).file('steps.sh')).toContain('\nbacked_up=(/srv/db)\n');
  });
});

it("keeps the release and the database's version when a newer result is unpacked over it", () => {
  using at = server(shop);
  at.run(cutover);
  at.run('date +');
  at.unpack();
  expect([at.variable('STACK_DIGEST_DB'), at.variable('STACK_RELEASE')]).toEqual([
    '@sha256:16',
    expect.stringMatching(/^\d{8}-\d{6}$/),
  ]);
  at.run('cp previous-release.txt');
  expect(at.variable('STACK_RELEASE')).toBe('1');
});

it.each([
  ["a plugin's volume", 'files:/files', 'driver: rexray/ebs'],
  ['a volume on a disk of its own', 'files:/files', 'driver_opts: { type: ext4, device: /dev/sdb1 }'],
  ["the project's folder", '.:/files', ''],
])("says that it doesn't copy %s", (_, mount, volume) => {
  const project = `services: { app: { image: "app:1", volumes: ["${mount}"] } }\nvolumes: { files: { ${volume} } }`;
  const { file } = converted(project, { choices: { ...moved.choices, 'app.mount./files': 'node' } });
  expect(file('steps.sh')).toContain('\ncopied=()\n');
  expect(file('DEPLOY.md')).toContain("doesn't copy");
});

it('numbers only the steps that have something to do', () => {
  const guide = converted('services: { web: { image: "nginx:1.27" } }').file('DEPLOY.md');
  expect(guide.match(/(?<=^## ).*/gm)).toEqual([
    '1. Prepare the nodes',
    '2. Inspect the running app',
    '3. Cut over',
    '4. Check',
    '5. Release',
    '6. Roll back',
  ]);
  expect(guide).not.toMatch(/step \d/);
});

it("has no variable's value in DEPLOY.md", () => {
  const { file } = converted(
    {
      'compose.yaml': `services: { app: { image: "app:1", volumes: ["\${FILES}:/files", "data:/data"], networks: [edge] } }
volumes: { data: { name: "\${VOLUME}" } }
networks: { edge: { name: "\${NETWORK}", external: true } }`,
      '.env': 'FILES=/srv/hush-files\nVOLUME=hush-volume\nNETWORK=hush-network\n',
    },
    { choices: { 'external-networks': 'overlay' } },
  );
  expect(file('DEPLOY.md')).not.toContain('hush');
  expect(file('.gitignore')).not.toContain('steps.sh');
});

it.each(['en', 'ko'] as const)('writes a script that Bash can read: %s', (language) => {
  const input = converted(shop, { language }).file('steps.sh');
  expect(spawnSync('bash', ['-n'], { input, encoding: 'utf8' })).toMatchObject({ status: 0, stderr: '' });
});

it.each([{}, moved])("goes back to Compose with the stack's data and versions: %j", (options) => {
  expect(parse(converted(withData, options).file('kept.yml'))).toEqual({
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
  expect(at.run('steps.sh back\n', deployed).calls).toMatch(/^compose .* -f kept.yml up -d/m);
});

it("starts Compose only when the stack's containers have let go of the data", () => {
  using at = server(database);
  const { calls } = at.run('steps.sh back\n', `${deployed} ps*namespace*) [ -e seen ] || { touch seen; echo db; };;`);
  expect(calls).toMatch(/^ps.*namespace.*\nps.*namespace[^]*^compose/m);
});

describe('a service that stays with Compose', () => {
  const project = [
    `services:
  app: { image: "app:1" }
  db: { image: "mysql:8", privileged: true, volumes: ["dumps:/dumps", "/srv/import:/import", "/dev:/dev"] }
volumes: { dumps: }`,
    { choices: { 'db.unsupported': 'outside', data: 'move' } },
  ] as const;

  it('takes its data along', () => {
    const { file } = converted(...project);
    expect(file('steps.sh')).toContain('\ncopied=(shop_dumps /srv/import)\n');
    expect(file('DEPLOY.md')).toContain('-f kept.yml -f outside.yml up -d --no-deps db');
    expect(file('kept.yml')).toContain('db-var-lib-mysql:/var/lib/mysql');
  });

  it("leaves the stack's network before that is removed", () => {
    using at = server(...project);
    expect(at.run('steps.sh back\n', deployed).calls).toMatch(/^compose -p shop rm --stop --force db\n[^]*^stack rm/m);
  });

  it('stops during a backup', () => {
    using at = server(...project);
    expect(at.run('steps.sh back-up', deployed).calls).toMatch(/shop stop db\n[^]*tar -cf[^]*shop start db\n/);
  });
});

it.each([
  ['team', 'docker login\n'],
  ['localhost/team', 'docker login localhost\n'],
  ['registry.example:5000', 'docker login registry.example:5000\n'],
])('logs in to the registry of %s', (registry, command) => {
  expect(converted(shop, { registry }).file('DEPLOY.md')).toContain(command);
});

it.each([
  ['on-failure', true],
  ['any', false],
])('finishes after a service has ended only if it was meant to: %s', (condition, ok) => {
  using at = server(database);
  const ended = `'stack services'*) echo shop_db 0/1;; 'service ps'*) echo Complete;; 'service inspect'*) echo ${condition};;`;
  expect(at.run('steps.sh finish', `${deployed} ${ended}`).ok).toBe(ok);
});

it("leaves none of the app's variables in the shell", () => {
  const project = { 'compose.yaml': 'services: { db: { image: "app:${TAG}", build: . } }', '.env': 'TAG=1' };
  const blocks = converted(project)
    .file('DEPLOY.md')
    .match(/(?<=```sh\n)[^`]*/g)!;
  using at = server(project);
  expect(at.bash(`{ ${blocks.join('')} } >/dev/null 2>&1; echo "[$STACK_NAME]"`, deployed).said).toBe('[]\n');
});

it('fails to load its variables from another folder', () => {
  using at = server(database);
  expect([at.bash('. ./variables.sh').ok, at.bash('cd ..; . swarm/variables.sh').ok]).toEqual([true, false]);
});
