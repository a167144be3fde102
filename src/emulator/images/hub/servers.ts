import { shellOf } from '../../bash/main.ts';
import type { Program } from '../../host/index.ts';
import { unemulatedIn } from '../../programs/index.ts';
import { mysqlOptions } from './mysql.ts';
import type { Repository } from './repository.ts';
import { lazy, load } from '../../sim/index.ts';

const clients = () => import('../sql/psql.ts');

const postgres = (version: string): Program =>
  function* (self) {
    const { server } = yield* load(() => import('../sql/postgres-server.ts'));
    return yield* server(version)(self);
  };

const router = (name: 'entrypoint' | 'traefik', version: string): Program =>
  function* (self) {
    const code = yield* load(() => import('../traefik/server.ts'));
    return yield* code[name](version)(self);
  };

/** Servers whose programs are emulated. */
export const servers: readonly Repository[] = [
  {
    name: 'postgres',
    make: ({ version, variant }) => {
      const major = Number(version.split('.')[0]) < 10 ? version.replace(/\.\d+$/, '') : version.replace(/\..*/, '');
      const isNew = Number(major) >= 18;
      const alpine = variant.startsWith('alpine');
      const bin = alpine ? '/usr/local/bin' : `/usr/lib/postgresql/${major}/bin`;
      return {
        base: alpine ? 'alpine' : 'debian',
        layers: alpine ? [8_310_000, 267_000_000] : [78_600_000, 360_000_000],
        config: {
          Env: [
            ...(alpine ? [] : [`PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:${bin}`]),
            `LANG=en_US.utf8`,
            `PG_MAJOR=${major}`,
            `PG_VERSION=${version}${alpine ? '' : '-1.pgdg13+1'}`,
            `PGDATA=${isNew ? `/var/lib/postgresql/${major}/docker` : '/var/lib/postgresql/data'}`,
          ],
          Entrypoint: ['docker-entrypoint.sh'],
          Cmd: ['postgres'],
          ExposedPorts: ['5432/tcp'],
          Volumes: [isNew ? '/var/lib/postgresql' : '/var/lib/postgresql/data'],
          StopSignal: 'SIGINT',
        },
        user: ['postgres', alpine ? 70 : 999],
        files: {
          '/usr/local/bin/docker-entrypoint.sh': postgres(version),
          [`${bin}/postgres`]: postgres(version),
          // The entrypoint is a bash script, on Alpine too.
          ...(alpine ? { '/bin/bash': shellOf('bash') } : {}),
          '/usr/bin/psql': lazy(clients, 'psql'),
          '/usr/bin/pg_isready': lazy(clients, 'ready'),
          ...Object.fromEntries(
            ['pg_dump', 'pg_dumpall'].map((name) => [
              `/usr/bin/${name}`,
              lazy(() => import('../sql/dump.ts'), 'postgres'),
            ]),
          ),
          '/usr/bin/createdb': lazy(() => import('../sql/createdb.ts'), 'createdb'),
          '/usr/bin/dropdb': lazy(() => import('../sql/createdb.ts'), 'dropdb'),
          '/usr/bin/pg_basebackup': lazy(() => import('../sql/replication.ts'), 'basebackup'),
          ...unemulatedIn(
            bin,
            `createuser dropuser initdb pg_controldata pg_ctl pg_resetwal pg_restore pg_rewind pg_upgrade
            pgbench reindexdb vacuumdb`,
          ),
        },
      };
    },
  },
  {
    name: 'mysql',
    means: { lts: '8.4', innovation: '9' },
    make: ({ version }) => mysqlOptions(version),
  },
  {
    name: 'mariadb',
    means: { lts: '11.8' },
    make: ({ version }) => mysqlOptions(version, true),
  },
  {
    name: 'traefik',
    make: ({ version }) => ({
      base: 'alpine',
      layers: [8_310_000, 211_000_000],
      config: { Entrypoint: ['/entrypoint.sh'], Cmd: ['traefik'], ExposedPorts: ['80/tcp'] },
      files: { '/entrypoint.sh': router('entrypoint', version), '/usr/local/bin/traefik': router('traefik', version) },
    }),
  },
];
