import type { Program } from '../../host/index.ts';
import { unemulatedIn } from '../../programs/index.ts';
import type { ImageOptions } from '../define.ts';
import { lazy, load } from '../../sim/index.ts';

const clients = () => import('../sql/mysql.ts');

/** The common options of the images of MySQL and MariaDB. */
export function mysqlOptions(version: string, maria = false): Omit<ImageOptions, 'tags' | 'created'> {
  const program: Program = function* (self) {
    const { mysqld } = yield* load(() => import('../sql/mysqld.ts'));
    return yield* mysqld({ version, maria })(self);
  };
  const major = version.split('.').slice(0, 2).join('.');
  const name = maria ? 'mariadb' : 'mysql';
  const renamed = maria && Number(version.split('.')[0]) >= 11;
  return {
    base: 'debian',
    layers: maria ? [78_100_000, 252_000_000] : [136_000_000, version.startsWith('5.7') ? 365_000_000 : 650_000_000],
    config: {
      Env: maria
        ? [`MARIADB_VERSION=1:${version}+maria~ubu2404`]
        : [`MYSQL_MAJOR=${major}`, `MYSQL_VERSION=${version}-1.el${version.startsWith('5.') ? 7 : 9}`],
      Entrypoint: ['docker-entrypoint.sh'],
      Cmd: [renamed ? 'mariadbd' : 'mysqld'],
      ExposedPorts: maria ? ['3306/tcp'] : ['3306/tcp', '33060/tcp'],
      Volumes: ['/var/lib/mysql'],
    },
    user: ['mysql', 999],
    files: {
      '/usr/local/bin/docker-entrypoint.sh': program,
      // MariaDB's newer images no longer have the client under its old name.
      [`/usr/bin/${renamed ? 'mariadb' : 'mysql'}`]: lazy(clients, 'mysql'),
      [`/usr/bin/${renamed ? 'mariadb-admin' : 'mysqladmin'}`]: lazy(clients, 'admin'),
      [`/usr/bin/${renamed ? 'mariadb-dump' : 'mysqldump'}`]: lazy(() => import('../sql/dump.ts'), 'mysql'),
      ...(maria ? { '/usr/local/bin/healthcheck.sh': lazy(clients, 'healthCheck') } : {}),
      // Before version 11, MariaDB has them under both names.
      ...(maria && !renamed
        ? { '/usr/bin/mariadb': lazy(clients, 'mysql'), '/usr/bin/mariadb-admin': lazy(clients, 'admin') }
        : {}),
      ...unemulatedIn('/usr/bin', maria ? 'mariadb-backup mariadb-binlog mariadb-check mariadb-upgrade' : 'mysqlsh'),
      [`/etc/${name}`]: { directory: true },
    },
  };
}
