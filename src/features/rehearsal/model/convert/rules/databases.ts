import type { Service } from '../../../../../lab/rules/compose-project.ts';
import { isDatabaseServer, repositoryOf } from '../../../../../lab/rules/workloads.ts';

/** What DEPLOY.md and the volumes need to know about a database's official image. */
interface Database {
  readonly image: RegExp;
  /** Where it keeps its data unless told otherwise. */
  readonly folder: (spec: Service) => string;
  /** Scripts for the container's shell, which has the credentials. They write to standard output, and read standard input. */
  readonly dump?: string;
  readonly restore?: string;
}

const password = (name: string): string => `\${${name}:-$(cat "\${${name}_FILE:-/dev/null}")}`;

const mysql = (tools: string): string =>
  `p="${password('MARIADB_ROOT_PASSWORD')}"; export MYSQL_PWD="\${p:-${password('MYSQL_ROOT_PASSWORD')}}"; "$(command -v ${tools.replace(' ', ' || command -v ')})" -uroot`;

const mongo = (tool: string): string =>
  `${tool} --archive \${MONGO_INITDB_ROOT_USERNAME:+--authenticationDatabase admin -u "$MONGO_INITDB_ROOT_USERNAME" -p "${password('MONGO_INITDB_ROOT_PASSWORD')}"}`;

/** The image of PostgreSQL 18 moved its volume up one level. */
function postgresFolder({ image = '', environment }: Service): string {
  const version = Number(
    /(?:pg|:)(\d\d?)(?!\d)[^:/]*$/.exec(image.replace(/@.*/, '').replace(/:.*-(?=pg\d)/, ':'))?.[1] ?? 18,
  );
  return environment?.['PGDATA'] ?? (version < 18 ? '/var/lib/postgresql/data' : '/var/lib/postgresql');
}

const databases: readonly Database[] = [
  {
    image: /^(postgres|postgis\/postgis|pgvector\/pgvector|timescale\/timescaledb)$/,
    folder: postgresFolder,
    dump: 'pg_dumpall -U "${POSTGRES_USER:-postgres}" --clean --if-exists',
    restore: 'psql -q -o /dev/null -U "${POSTGRES_USER:-postgres}" -d postgres',
  },
  {
    image: /^(mysql|mariadb|percona|mysql\/mysql-server)$/,
    folder: () => '/var/lib/mysql',
    dump: `${mysql('mariadb-dump mysqldump')} --all-databases --single-transaction --routines --events`,
    restore: mysql('mariadb mysql'),
  },
  { image: /^mongo$/, folder: () => '/data/db', dump: mongo('mongodump'), restore: `${mongo('mongorestore')} --drop` },
  { image: /^(redis|valkey\/valkey)$/, folder: () => '/data' },
  { image: /^rabbitmq$/, folder: () => '/var/lib/rabbitmq' },
  { image: /^couchdb$/, folder: () => '/opt/couchdb/data' },
  { image: /^cassandra$/, folder: () => '/var/lib/cassandra' },
  { image: /^neo4j$/, folder: () => '/data' },
  { image: /(^|\/)clickhouse(-server)?$/, folder: () => '/var/lib/clickhouse' },
  { image: /(^|\/)elasticsearch$/, folder: () => '/usr/share/elasticsearch/data' },
  { image: /\/opensearch$/, folder: () => '/usr/share/opensearch/data' },
  { image: /\/mssql\/server$/, folder: () => '/var/opt/mssql' },
];

export const isDatabaseImage = (name: string): boolean => databases.some(({ image }) => image.test(repositoryOf(name)));

export function databaseOf(spec: Service): Database | undefined {
  const isRedis = /^(-|(redis|valkey)-server)/.test(spec.command?.[0] ?? '-') && /redis|valkey/.test(spec.image ?? '');
  return isRedis || isDatabaseServer(spec)
    ? databases.find(({ image }) => image.test(repositoryOf(spec.image ?? '')))
    : undefined;
}
