// @module-tag slow
import { describe, expect, it } from 'vitest';
import { rehearse, type Rehearsal, type RehearsalInput } from '../../../../../src/features/rehearsal/model/index.ts';
import { findingIn, noRetries, quick, stackOf, twoHosts } from '../stacks.ts';

const file = (services: readonly string[]): string =>
  `services:\n  ${services.join('\n  ')}\nvolumes: { vol-a: {}, vol-b: {}, vol-c: {}, vol-d: {}, vol-e: {} }\n`;

const deploying = (services: readonly string[], more: Partial<RehearsalInput> = {}): Promise<Rehearsal> =>
  rehearse({ name: 'shop', stack: stackOf(file(services)), ...quick, ...more });

const aboutData = ({ findings }: Rehearsal): string[] =>
  findings
    .filter(({ kind }) => /volume|writers/.test(kind))
    .map(({ service, severity, kind }) => `${service}: ${severity} ${kind}`)
    .sort();

const postgres = (more = ''): string => `image: "postgres:16", environment: { POSTGRES_PASSWORD: x${more} }`;
const startFirst = 'deploy: { update_config: { order: start-first } }';

describe('a new service', () => {
  it('fails if it is a database that would lose its data', async () => {
    const rehearsal = await deploying([
      `db: { ${postgres()} }`,
      `misplaced: { ${postgres()}, volumes: ["vol-a:/var/lib/postgresql"] }`,
      'orders: { image: "mysql:8.4", environment: { MYSQL_ROOT_PASSWORD: x }, command: --skip-name-resolve }',
      'docs: { image: "mongo:7" }',
      'search: { image: "elasticsearch:8.15.0" }',
    ]);
    expect(aboutData(rehearsal)).toEqual([
      'db: error unnamed-volume',
      'docs: error unnamed-volume',
      'misplaced: error unnamed-volume',
      'orders: error unnamed-volume',
      'search: error no-volume',
    ]);
    expect(rehearsal.verdict.text.en).toMatch(/^Not safe to deploy: db loses its data/);
  });

  it('doesn’t fail if the loss is a guess, or if its data is on another volume', async () => {
    const rehearsal = await deploying([
      'cache: { image: "redis:7" }',
      'db: { image: "acme/store:1" }',
      `db2: { image: "acme/store:1", volumes: ["vol-b:/data"], ${startFirst} }`,
      `photos: { image: "acme/store:1", volumes: ["vol-e:/app/uploads"], ${startFirst} }`,
      `cron: { ${postgres()}, command: sleep 1d }`,
      `inside: { ${postgres()}, volumes: ["vol-d:/var/lib/postgresql/data/base"] }`,
      `moved: { ${postgres(', PGDATA: /pg/data')}, volumes: ["vol-a:/pg"] }`,
      `unsure: { ${postgres()}, volumes: ["vol-c:\${DATA_PATH}"] }`,
    ]);
    expect(aboutData(rehearsal)).toEqual([
      'cache: risk unnamed-volume',
      'cron: risk unnamed-volume',
      'db2: warning two-writers',
      'inside: risk unnamed-volume',
      'unsure: warning unnamed-volume',
    ]);
  });

  it('fails in a running stack too, where the same mistake in an unchanged service is an existing risk', async () => {
    const old = [`old: { ${postgres()} }`, 'search: { image: "elasticsearch:8.15.0" }'];
    const added = [`db: { ${postgres()} }`, `docs: { image: "mongo:7", volumes: ["vol-a:/data/db"], ${startFirst} }`];
    expect(aboutData(await deploying([...old, ...added], { before: stackOf(file(old)) }))).toEqual([
      'db: error unnamed-volume',
      'docs: error two-writers',
      'old: risk unnamed-volume',
      'search: risk no-volume',
    ]);
  });
});

describe('a running database', () => {
  const folder = '/var/lib/postgresql/data';
  const db = (name: string, volume: string, environment = ''): string =>
    `${name}: { ${postgres(environment)}, volumes: ["${volume}"], deploy: { placement: { constraints: [node.role == manager] } } }`;
  const usual = (name: string): string => db(name, `vol-${name}:${folder}`);
  const updating = async (before: readonly string[], after: readonly string[], more = {}): Promise<string[]> =>
    aboutData(await deploying(after, { before: stackOf(file(before)), ...more })).filter((each) => !/risk/.test(each));

  it('fails if it no longer finds its data', async () => {
    const after = [
      db('a', 'vol-a:/var/lib/postgresql/date'),
      db('b', 'vol-b:/var/lib/postgresql'),
      db('c', `vol-c:${folder}`, `, PGDATA: ${folder}/pgdata`),
      db('d', `vol-d:${folder}`, ', PGDATA: /pgdata'),
    ];
    expect(await updating(['a', 'b', 'c', 'd'].map(usual), after)).toEqual([
      'a: error replaced-volume',
      'b: error replaced-volume',
      'c: error replaced-volume',
      'd: error replaced-volume',
    ]);
  });

  it('passes if its data is found under another path', async () => {
    const before = [usual('a'), usual('b'), db('c', 'vol-c:/pg', ', PGDATA: /pg/data'), usual('d')];
    const after = [
      db('a', 'vol-a:/pg', ', PGDATA: /pg'),
      db('b', `vol-b:${folder}`, `, PGDATA: ${folder}/`),
      db('c', 'vol-c:/srv', ', PGDATA: /srv/data'),
      db('d', `vol-d:${folder}`, ', BACKUP_DATA_DIR: /backups'),
    ];
    expect(await updating(before, after)).toEqual([]);
  });

  it('fails if a variable that is set to nothing is part of the folder that replaces its volume', async () => {
    const after = Object.entries({ a: 'UNSET', b: 'BLANK', c: 'SET' }).map(([name, variable]) =>
      db(name, `\${${variable}}/${name}:${folder}`),
    );
    expect(await updating(['a', 'b', 'c'].map(usual), after, { variables: { BLANK: '', SET: '/srv' } })).toEqual([
      'a: warning replaced-volume',
      'b: error replaced-volume',
      'c: warning replaced-volume',
    ]);
  });

  it('gets a warning if it is moved to another folder of its host, and fails if a variable in that is empty', async () => {
    const before = ['a', 'b', 'c'].map((name) => db(name, `/srv/${name}:${folder}`));
    const after = [db('a', `/srv/new:${folder}`), db('b', `\${ROOT}/b:${folder}`), db('c', `/srv/c/:${folder}`)];
    const rehearsal = await deploying(after, { before: stackOf(file(before)), variables: { ROOT: '' } });
    expect(aboutData(rehearsal)).toEqual(['a: warning replaced-volume', 'b: error replaced-volume']);
    expect(findingIn(rehearsal, 'unset-variable').what.en).toMatch(/^Docker will silently use an empty value for ROOT/);
  });

  it('blames an empty variable only on the mount that it is in', async () => {
    const bind = (source: string, target: string): string => `{ type: bind, source: "${source}", target: ${target} }`;
    const withMounts = (name: string, ...mounts: string[]): string =>
      `${name}: { ${postgres()}, volumes: [${mounts.join(', ')}] }`;
    const after = [
      withMounts('a', bind('/srv/a', folder), bind('${ROOT}/backups', '/backups')),
      withMounts('b', `"/srv/b:${folder}"`, `"\${ROOT}/old:${folder}-old"`),
      withMounts('c', bind('${ROOT}/c', folder)),
    ];
    expect(await updating(['a', 'b', 'c'].map(usual), after, { variables: { ROOT: '' } })).toEqual([
      'a: warning replaced-volume',
      'b: warning replaced-volume',
      'c: error replaced-volume',
    ]);
  });

  it('notices a new folder of the host wherever PGDATA has put the data, but not one for backups', async () => {
    const version = (root: string): string[] => [
      db('a', `${root}/a:/pg`, ', PGDATA: /pg/16'),
      db('b', `${root}/b:/data/backups`),
    ];
    const found = await updating(version('/srv'), version('/mnt'));
    expect(found.filter((each) => each.endsWith('replaced-volume'))).toEqual(['a: warning replaced-volume']);
  });

  it('fails if it is renamed while its old service keeps running', async () => {
    const errors = async (prune: boolean): Promise<string[]> => {
      const { findings } = await deploying([db('b', `vol-a:${folder}`)], {
        before: stackOf(file([usual('a')])),
        prune,
      });
      return findings.filter(({ severity }) => severity === 'error').map(({ kind }) => kind);
    };
    expect([await errors(false), await errors(true)]).toEqual([['shared-folder'], []]);
  });
});

describe('a value from .env.example', () => {
  const beside = { '.env.example': 'BLANK=\nSPACE=" "\nONE=1\nNAME=app\nFLAG=true\n' };
  const environment = 'environment: { A: $BLANK, B: $SPACE, C: $ONE, D: $NAME, E: $FLAG }';
  const withExample = (services: readonly string[], more: Partial<RehearsalInput> = {}) =>
    deploying([], { stack: stackOf(file(services), beside), ...more });

  it("doesn't excuse a data loss", async () => {
    const app = `app: { image: "registry.example/app:1", ${environment}, volumes: ["vol-a:/uploads"], ${startFirst} }`;
    const rehearsal = await withExample([app], { onlyChanges: false, ...twoHosts });
    expect(findingIn(rehearsal, 'update-leaves-data').severity).toBe('error');
  });

  it('excuses only the failures of settings that use it', async () => {
    const once = `deploy: { ${noRetries} }`;
    const { findings } = await withExample([
      `other: { image: "nginx:1.27", ${environment} }`,
      `literal: { image: "alpine:3.19", command: [sh, -c, "exit 1", app, "true"], ${once} }`,
      `placed: { image: "nginx:1.27", deploy: { placement: { constraints: [node.role == app] } } }`,
      `using: { image: "alpine:3.19", command: [sh, -c, "exit 3", "$BLANK"], ${once} }`,
      `db: { image: "postgres:16", environment: { POSTGRES_PASSWORD: $BLANK }, ${once} }`,
    ]);
    const failures = findings.filter(({ kind }) => kind === 'not-up' || kind === 'no-node');
    expect(Object.fromEntries(failures.map(({ service = '', severity }) => [service, severity]))).toEqual({
      literal: 'error',
      placed: 'error',
      using: 'warning',
      db: 'warning',
    });
  });

  it.each([
    ['networks: [app]', 'error'],
    ['networks: ["${NAME}"]', 'warning'],
    ['volumes: ["${BLANK}:/data"]', 'warning'],
  ])('makes the refusal of %s an %s', async (setting, severity) => {
    const rehearsal = await withExample([`app:\n    image: nginx:1.27\n    ${environment}\n    ${setting}`]);
    expect(findingIn(rehearsal, 'refused').severity).toBe(severity);
  });
});
