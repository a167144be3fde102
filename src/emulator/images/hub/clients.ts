/*
 * The tools that come with servers whose programs aren't emulated. They can only tell whether their server runs, so this
 * table has the commands that ask nothing else, in the spellings that health checks in public stack files use.
 */

/** A command without its options, and what it prints. `{host}` is the container's name. */
type Probe = readonly [command: RegExp, answer?: string];

export interface Client {
  /** The usual port of its server. */
  readonly port?: number;
  /** Commands whose only purpose is to tell whether the server runs. */
  readonly probes?: readonly Probe[];
  /**
   * Commands whose real output we lack, but which scripts run for their exit status. The answer has only the words that
   * scripts search for.
   */
  readonly reports?: readonly Probe[];
}

const rabbitmq: Client = {
  probes: [
    [/^ping$/, 'Ping succeeded\n'],
    [/^(check|is)_running$/, 'RabbitMQ on node rabbit@{host} is fully booted and running\n'],
    [/^check_local_alarms$/, 'Node rabbit@{host} reported no local alarms\n'],
    [/^check_alarms$/, 'Node rabbit@{host} reported no alarms, local or clusterwide\n'],
    [/^check_port_connectivity$/, 'Successfully connected to ports 5672, 25672 on node rabbit@{host}\n'],
    [/^node_health_check$/, 'Health check passed\n'],
    [/^await_startup$/],
  ],
  reports: [[/^(check_\w+|(cluster_)?status|await_online_nodes|list_\w+|listeners|wait)\b/]],
};

const mongoPing = String.raw`db(\.getSiblingDB\(["']admin["']\))?\.(admin|run)Command\( ?(["']ping["']|\{ ?["']?ping["']? ?: ?(1|true) ?\}) ?\)`;

const mongo: Client = {
  port: 27_017,
  probes: [
    [new RegExp(`^${mongoPing}$`), '{ ok: 1 }\n'],
    [new RegExp(String.raw`^(print\()?(${mongoPing}|db\.(stats|serverStatus|hello|isMaster)\(\))\.ok\)?$`), '1\n'],
    [new RegExp(String.raw`^(quit|exit)(\((0|${mongoPing}\.ok ?\? ?0 ?: ?\d)?\))?$`)],
  ],
  reports: [
    [/\.ok$/, '1\n'],
    [/\b(ping|stats|serverStatus|hello|is[Mm]aster|version|listDatabases|rs\.status)\b|^print\(["']|^(1|db|)$/],
  ],
};

const selectOne = /^select 1$/i;

const clients: Readonly<Record<string, Client>> = {
  'rabbitmq-diagnostics rabbitmqctl': rabbitmq,
  'mongosh mongo': mongo,
  'redis-cli valkey-cli keydb-cli': {
    port: 6379,
    probes: [[/^ping$/i, 'PONG\n']],
    reports: [[/^(incr ping|info)\b/i]],
  },
  pg_isready: { port: 5432, probes: [[/^\S*$/, '{host}:{port} - accepting connections\n']] },
  psql: { port: 5432, reports: [[/select 1$|\\[ql]$|^\S*$/i]] },
  'mysqladmin mariadb-admin': { port: 3306, probes: [[/^ping$/, 'mysqld is alive\n']], reports: [[/^status$/]] },
  'mysql mariadb': { port: 3306, reports: [[/(select 1|show databases|use \S+)$/i]] },
  cqlsh: {
    port: 9042,
    reports: [
      [/\b(desc(ribe)? (keyspaces|cluster)|from system\.local|exit|show version)\b|^[\w. ]*\d$|^$/i, 'system\n'],
    ],
  },
  nodetool: {
    probes: [[/^status(gossip|binary)$/, 'running\n']],
    reports: [[/^(status|info)$/, 'UN  {host}\n']],
  },
  'clickhouse-client clickhouse': { port: 9000, probes: [[/^(client )?select 1$/i, '1\n']] },
  sqlcmd: {
    port: 1433,
    probes: [[selectOne, '-----------\n          1\n\n(1 rows affected)\n']],
    reports: [[/^select /i]],
  },
  'zkServer.sh': { reports: [[/^status$/, 'Mode: standalone\n']] },
  etcdctl: {
    probes: [[/^endpoint health$/, '127.0.0.1:2379 is healthy: successfully committed proposal: took = 1.72ms\n']],
    reports: [[/^(endpoint status|cluster-health|member list)$/]],
  },
  influx: { probes: [[/^ping$/, 'OK\n']], reports: [[/^show databases$/i]] },
  mc: { probes: [[/^ready \S+$/, 'The cluster is ready\n']] },
  celery: {
    probes: [[/^inspect ping$/, '->  celery@{host}: OK\n        pong\n\n1 node online.\n']],
    reports: [[/^(inspect|status)\b/, '->  celery@{host}: OK\n']],
  },
  airflow: { probes: [[/^jobs check\b/, 'Found one alive job.\n']], reports: [[/^db check$/]] },
  kong: { probes: [[/^health$/, 'Kong is healthy at /usr/local/kong\n']] },
  'emqx emqx_ctl': {
    probes: [
      [/^ping$/, 'pong\n'],
      [/^(ctl )?status$/, "Node 'emqx@{host}' is started\n"],
    ],
  },
  vault: { reports: [[/^status$/, 'Sealed          false\n']] },
  consul: { reports: [[/^(members|info|operator raft list-peers)$/, '{host}  alive\n']] },
  grpc_health_probe: { probes: [[/^\S*$/, 'status: SERVING\n']] },
  supervisorctl: { reports: [[/^status\b/, 'app                              RUNNING   pid 1\n']] },
};

export const clientNamed = (name: string): Client | undefined =>
  Object.entries(clients).find(([names]) => names.split(' ').includes(name))?.[1];

/** Programs in the table above that also start their server. */
const servers = /^(clickhouse|zkServer\.sh|celery|airflow|kong|emqx|vault|consul)$/;

/** Other programs that never are a server. */
const tools =
  /^(mongo(dump|restore|export|import)|pg_(dump(all)?|restore)|createdb|mysqldump|mariadb-dump|rabbitmqadmin|kafka-(topics|configs|consumer-groups|broker-api-versions|console-producer)(\.sh)?|zkCli\.sh|cypher-shell|arangosh|couchbase-cli|grafana-cli|amtool|cscli|ldapsearch|slapcat|mosquitto_(pub|passwd)|elasticsearch-(users|reset-password)|sqlplus|gcc|g\+\+|javac|rustc|cowsay|figlet|fortune)$/;

/** Whether a program always does one thing and exits. */
export const isTool = (name: string): boolean =>
  tools.test(name) || (clientNamed(name) !== undefined && !servers.test(name));
