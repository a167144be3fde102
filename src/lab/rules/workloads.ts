/* What the names of images, services and folders suggest about a workload. */

/** An image's name without tag and digest, and without the prefixes that Docker Hub implies. */
export const repositoryOf = (image: string): string =>
  image
    .replace(/@.*$/, '')
    .replace(/:[^:/]*$/, '')
    .replace(/^((index\.)?docker\.io\/)?(library\/)?/, '');

/** The address of a registry that an image's name begins with, if any. */
export const registryOf = (image: string): string | undefined => /^([^/]*[.:][^/]*|localhost)\//.exec(image)?.[1];

export const namesRegistry = (image: string): boolean => registryOf(image) !== undefined;

export const isTraefik = (image = ''): boolean => /(^|\/)traefik$/.test(repositoryOf(image));

/** The prefix of the labels with a Traefik's settings for a swarm. */
export const swarmLabelPrefix = (image = ''): string =>
  /:v?(2|3\.[01])(\.|$)/.test(image) ? 'traefik.docker.' : 'traefik.swarm.';

/** Whether Traefik would keep its own list of a service's tasks for no reason. Sticky sessions need that list. */
export const lacksVipLabel = (labels: readonly string[]): boolean =>
  !labels.some((key) => /\.lbswarm$|\.sticky(\.|$)/i.test(key));

export const isWithin = (path: string, folder: string): boolean => `${path}/`.startsWith(folder.replace(/\/?$/, '/'));

export const oneOffJobNames = /(^|[-_.])(init|setup|seed|migrat(e|ions?))([-_.]|$)/i;

/** Mounts that a program only reads, although few stack files mark them as read-only. */
const settingsFile = /\.(conf|cnf|cfg|ini|toml|ya?ml|template|sh|pem|crt)$|^\/etc\/(localtime|timezone)$/;

const staticFolder =
  /(^|[-_./])(static(files)?|assets)([-_./]|$)|\/(public([-_]\w+)?|dist|nginx\/html|apache2\/htdocs)\/?$/i;
const userFiles = /upload|media|storage|attachment/i;

/** Whether a mount's path or name suggests files that come with a release, and not from its users. */
export function isStatic(source: string, target: string): boolean {
  const names = `${source.split('/').at(-1) ?? ''}/${target}`;
  return staticFolder.test(names) && !userFiles.test(names) && !databaseFolder.test(target);
}

/** Whether a program may keep data there. In doubt it may. */
export const mayHoldData = (source: string, target: string): boolean =>
  !isStatic(source, target) &&
  !settingsFile.test(target) &&
  !/^\/var\/log(\/|$)|\/(logs?|node_modules)\/?$/.test(target);

/** Each upload is a file of its own, so the tasks on a node can share such a folder. */
export const isForUploads = (target: string): boolean => /[-_/](uploads?|media(files)?|attachments?)\/?$/i.test(target);

/** Whether two tasks might get in each other's way there. */
export const needsOneWriter = (source: string, target: string): boolean =>
  mayHoldData(source, target) && !isForUploads(target);

interface Database {
  /** A pattern for its names in images and programs, whoever publishes them. */
  readonly names: string;
  /** The images that keep their data in `folder` unless told otherwise. */
  readonly official?: RegExp;
  readonly folder?: string;
  /** Its data is often disposable. */
  readonly isCache?: true;
}

const postgresHome = '/var/lib/postgresql';

const databases: readonly Database[] = [
  {
    names: 'postgres(ql)?|postgis|pgvector|timescaledb(-ha)?',
    official: /^(postgres|postgis\/postgis|pgvector\/pgvector|timescale\/timescaledb)$/,
    folder: postgresHome,
  },
  {
    names: 'mysql|mariadb|percona',
    official: /^(mysql|mariadb|percona|mysql\/mysql-server)$/,
    folder: '/var/lib/mysql',
  },
  { names: 'mongo(db)?', official: /^mongo$/, folder: '/data/db' },
  { names: 'redis|valkey', official: /^(redis|valkey\/valkey)$/, folder: '/data', isCache: true },
  { names: 'rabbitmq', official: /^rabbitmq$/, folder: '/var/lib/rabbitmq' },
  { names: 'couchdb', official: /^couchdb$/, folder: '/opt/couchdb/data' },
  { names: 'cassandra', official: /^cassandra$/, folder: '/var/lib/cassandra' },
  { names: 'neo4j', official: /^neo4j$/, folder: '/data' },
  { names: 'clickhouse', official: /(^|\/)clickhouse(-server)?$/, folder: '/var/lib/clickhouse' },
  { names: 'elasticsearch', official: /(^|\/)elasticsearch$/, folder: '/usr/share/elasticsearch/data' },
  { names: 'opensearch', official: /\/opensearch$/, folder: '/usr/share/opensearch/data' },
  { names: 'mssql/server', official: /\/mssql\/server$/, folder: '/var/opt/mssql' },
  { names: '(cp-)?kafka|etcd|influxdb|minio' },
];

const namesOf = (some: readonly Database[]): string => some.map(({ names }) => names).join('|');
const products = namesOf(databases.filter(({ isCache }) => !isCache));

const databaseImage = new RegExp(`(^|/)(${products})(-(server|galera|repmgr|(xtradb-)?cluster))?$`);
const serverProgram = new RegExp(`^-|(^|/)((${products})(d|-server)?|influxd|server|docker-entrypoint\\.sh)$`);
/** The folders that give a database away, whatever its image is called. */
export const databaseFolder = /^\/(var\/lib\/(postgresql(\/data)?|mysql)|data\/db)\/?$/;
export const databaseName = new RegExp(
  String.raw`(^|[-_./ ])(db|database|galera|${namesOf(databases)})([-_:.\d ]|$)`,
  'i',
);

interface Workload {
  readonly image?: string;
  readonly entrypoint?: string | readonly string[];
  readonly command?: string | readonly string[];
  readonly deploy?: { readonly mode?: string };
}

/** Whether a service runs a database's own image as a server, and not as a client. */
export function isDatabaseServer({ image = '', entrypoint = [], command = [], deploy }: Workload): boolean {
  const [program = '-'] = [entrypoint, command].flat();
  return databaseImage.test(repositoryOf(image)) && serverProgram.test(program) && !deploy?.mode?.endsWith('job');
}

/** Where the images of databases keep their data, also those that aren't official. Other mounts may be for backups. */
export const isUsualFolder = (path: string): boolean => /^\/(var\/lib|bitnami)\/|\/data(\/db)?$/.test(path);

const officialDatabase = (image: string): Database | undefined =>
  databases.find(({ official }) => official?.test(repositoryOf(image)));

export const isOfficialDatabase = (image: string): boolean => officialDatabase(image) !== undefined;

/** Where the server in a database's official image keeps its data. A PostgreSQL without a version counts as the latest. */
export function dataFolderOf(
  workload: Workload & { readonly environment?: Readonly<Record<string, string | null | undefined>> },
): string | undefined {
  const { image = '', command = [], environment } = workload;
  const { names, folder, isCache } = officialDatabase(image) ?? {};
  const [program = '-'] = [command].flat();
  if (!(isCache ? new RegExp(`^(-|(${names!})-server)`).test(program) : isDatabaseServer(workload))) return undefined;
  if (folder !== postgresHome) return folder;
  // The image of version 18 moved its volume up one level.
  const version = /(?:pg|:)(\d\d?)(?!\d)[^:/]*$/.exec(image.replace(/@.*/, '').replace(/:.*-(?=pg\d)/, ':'))?.[1];
  return environment?.['PGDATA'] ?? (Number(version) < 18 ? `${folder}/data` : folder);
}
