/*
 * The answers of programs beside a server, both to health checks and to users. They only check whether the server runs:
 * for other arguments they say that they are not emulated.
 */

/** Program names, the supported arguments, and the answer; `{host}` is the container's name. */
type Client = readonly [names: string, asked: RegExp, answer?: string];

const clients: readonly Client[] = [
  [
    'rabbitmq-diagnostics rabbitmqctl',
    /^(?=.*\bping\b)(?!.*(-q|-s|--quiet|--silent)\b)/,
    'Will ping rabbit@{host}. This only checks if the OS process is running and registered with epmd. Timeout: 60000 ms.\nPing succeeded\n',
  ],
  ['rabbitmq-diagnostics rabbitmqctl', /\bping\b/, 'Ping succeeded\n'],
  [
    'rabbitmq-diagnostics rabbitmqctl',
    /\b(check_\w+|status|cluster_status|node_health_check|await_startup|await_online_nodes|is_booting|is_running|list_\w+|add_\w+|set_\w+|delete_\w+|eval|wait)\b/,
  ],
  ['mongosh mongo', /\.ok\b/, '1\n'],
  ['mongosh mongo', /--eval|^ *$|\w+\/?\w* +--quiet|--quiet/, '{ ok: 1 }\n'],
  [
    'cqlsh',
    /-e|-k|-f|--execute|describe|^ *$/i,
    'system       system_distributed  system_traces  system_virtual_schema\nsystem_auth  system_schema       system_views\n',
  ],
  [
    'nodetool',
    /status|info/,
    'Datacenter: datacenter1\n=======================\nStatus=Up/Down\n|/ State=Normal/Leaving/Joining/Moving\nUN  {host}\n',
  ],
  ['clickhouse clickhouse-client', /select 1/i, '1\n'],
  ['clickhouse clickhouse-client', /-q|--query/],
  ['zkServer.sh', /status/, 'ZooKeeper JMX enabled by default\nMode: standalone\n'],
  [
    'etcdctl',
    /endpoint|cluster-health|member/,
    '127.0.0.1:2379 is healthy: successfully committed proposal: took = 1.72ms\n',
  ],
  ['influx', /ping/, 'OK\n'],
  ['mc', /ready/, 'The cluster is ready\n'],
  ['celery', /inspect|status/, '->  celery@{host}: OK\n        pong\n\n1 node online.\n'],
  ['airflow', /jobs check|db check/, 'Found one alive job.\n'],
  ['kong', /health/, 'Kong is healthy at /usr/local/kong\n'],
  ['emqx emqx_ctl', /status|ping/, "Node 'emqx@{host}' is started\n"],
  ['vault', /status/, 'Sealed          false\n'],
  ['consul', /members|info|leader|operator/, '{host}  alive\n'],
  ['grpc_health_probe', /addr/, 'status: SERVING\n'],
  ['sqlcmd', /select 1/i, '-----------\n          1\n\n(1 rows affected)\n'],
  ['supervisorctl', /status/, 'app                              RUNNING   pid 1\n'],
  ['caddy nginx haproxy traefik', /validate|-t\b|-c\b|healthcheck/],
];

/**
 * The answer of a program; false if the program is known, but not these arguments; undefined if it is not in the list.
 */
export function answerOf(name: string, words: string): string | false | undefined {
  const own = clients.filter(([names]) => names.split(' ').includes(name));
  if (own.length === 0) return undefined;
  const found = own.find(([, asked]) => asked.test(words));
  return found ? (found[2] ?? '') : false;
}
