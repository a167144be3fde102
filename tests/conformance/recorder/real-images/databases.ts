import { defaultPath, type Image, type ImageFile } from '../image.ts';
import { optionsFor, script, setOf, type Programs } from './programs.ts';

/* MySQL and PostgreSQL, with entrypoints that do the part of the official ones that the lessons rely on. */

const entrypointPath = '/usr/local/bin/docker-entrypoint.sh';

/** Sets a variable from the file that `NAME_FILE` names. As in the official images, trailing newlines are dropped. */
const fromFile = (name: string): string => `[ -z "$${name}_FILE" ] || ${name}=$(cat "$${name}_FILE") || exit 1`;

const database = (name: string, files: ImageFile[], command: string, port: string, data: string): Image => ({
  name,
  files,
  preloaded: false,
  config: {
    Entrypoint: ['docker-entrypoint.sh'],
    Cmd: [command],
    Env: [defaultPath],
    ExposedPorts: setOf(port),
    Volumes: setOf(data),
  },
});

function mysql(programs: Programs): Image {
  const data = '/var/lib/mysql';
  // Small buffers and logs shorten the first start.
  const settings = `[mysqld]
user=root
datadir=${data}
lc-messages-dir=/usr/share/mysql
secure-file-priv=NULL
innodb-buffer-pool-size=16M
innodb-redo-log-capacity=8M
performance-schema=OFF
`;
  const entrypoint = script(
    entrypointPath,
    optionsFor('mysqld'),
    fromFile('MYSQL_ROOT_PASSWORD'),
    fromFile('MYSQL_PASSWORD'),
    `[ -d ${data}/mysql ] && exec "$@"`,
    '[ -n "$MYSQL_ROOT_PASSWORD" ] || exit 1',
    `echo "ALTER USER root@localhost IDENTIFIED BY '$MYSQL_ROOT_PASSWORD';" > /tmp/users.sql`,
    `[ -z "$MYSQL_USER" ] || echo "CREATE USER $MYSQL_USER IDENTIFIED BY '$MYSQL_PASSWORD';" >> /tmp/users.sql`,
    '[ -z "$MYSQL_DATABASE" ] || echo "CREATE DATABASE $MYSQL_DATABASE;" >> /tmp/users.sql',
    '[ -z "$MYSQL_DATABASE" ] || [ -z "$MYSQL_USER" ] || echo "GRANT ALL ON $MYSQL_DATABASE.* TO $MYSQL_USER;" >> /tmp/users.sql',
    'mysqld --initialize-insecure --init-file=/tmp/users.sql && exec "$@"',
  );
  const files = [
    ...programs.unpacked('/mysql/bin/mysqld', '/usr/sbin/mysqld'),
    ...programs.unpacked('/mysql/bin/mysql', '/usr/bin/mysql'),
    ...programs.unpacked('/mysql/bin/mysqldump', '/usr/bin/mysqldump'),
    programs.data('/mysql/share/mysql/english', '/usr/share/mysql/english'),
    { path: '/etc/my.cnf', content: settings },
    entrypoint,
  ];
  return database('mysql:8.4', files, 'mysqld', '3306/tcp', data);
}

function postgres(programs: Programs): Image[] {
  const [home, data] = ['/usr/lib/postgresql/15', '/var/lib/postgresql/data'];
  const entrypoint = script(
    entrypointPath,
    optionsFor('postgres'),
    '[ "$1" = postgres ] || exec "$@"',
    fromFile('POSTGRES_PASSWORD'),
    `if [ ! -f ${data}/PG_VERSION ]; then`,
    '  if [ -z "$POSTGRES_PASSWORD" ] && [ "$POSTGRES_HOST_AUTH_METHOD" != trust ]; then',
    "    echo 'Error: Database is uninitialized and superuser password is not specified.' >&2",
    '    exit 1',
    '  fi',
    '  echo "$POSTGRES_PASSWORD" > /tmp/password',
    `  chown postgres ${data}`,
    '  user=${POSTGRES_USER:-postgres}; name=${POSTGRES_DB:-$user}',
    `  su postgres -c "${home}/bin/initdb --no-sync -U $user --pwfile=/tmp/password ${data}" || exit 1`,
    `  sql() { su postgres -c "${home}/bin/postgres --single -F -D ${data} $1"; }`,
    '  [ "$name" = postgres ] || echo "CREATE DATABASE $name" | sql postgres',
    '  for file in /docker-entrypoint-initdb.d/*.sql; do [ ! -f "$file" ] || sql "$name" < "$file"; done',
    `  echo "host all all all \${POSTGRES_HOST_AUTH_METHOD:-scram-sha-256}" >> ${data}/pg_hba.conf`,
    'fi',
    'shift',
    `exec su postgres -c "exec ${home}/bin/postgres -D ${data} -h 0.0.0.0 $*"`,
  );
  const files: ImageFile[] = [
    ...['bin/postgres', 'bin/initdb', 'lib/plpgsql.so', 'lib/dict_snowball.so'].flatMap((file) =>
      programs.unpacked(`${home}/${file}`),
    ),
    ...['psql', 'pg_dump', 'pg_dumpall', 'pg_isready', 'createdb', 'dropdb'].flatMap((name) =>
      programs.unpacked(`${home}/bin/${name}`, `/usr/bin/${name}`),
    ),
    programs.data('/usr/share/postgresql/15'),
    { path: '/usr/share/zoneinfo', folder: true },
    { path: '/var/run/postgresql', folder: true, mode: 0o1777 },
    { path: '/etc/passwd', content: 'root:x:0:0::/root:/bin/sh\npostgres:x:70:65534::/tmp:/bin/sh\n' },
    entrypoint,
  ];
  return ['15-alpine', '16', '16-alpine', 'latest'].map((tag) => {
    const image = database(`postgres:${tag}`, files, 'postgres', '5432/tcp', data);
    return { ...image, config: { ...image.config, StopSignal: 'SIGINT' } };
  });
}

export const databaseImages = (programs: Programs): Image[] => [mysql(programs), ...postgres(programs)];
