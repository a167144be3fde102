import { CommandLine, FlagError, type FlagTable } from './flags.ts';
import { durationOf } from './promql/tokens.ts';

/* The flags of the Prometheus server, as of 3.14. */

const emulated =
  'config.file= log.format= log.level= query.lookback-delta= web.enable-lifecycle web.listen-address=...';

const notEmulated = `agent alertmanager.drain-notification-queue-on-shutdown alertmanager.notification-batch-size=
  alertmanager.notification-queue-capacity= auto-gomaxprocs auto-gomemlimit auto-gomemlimit.ratio= config.auto-reload
  config.auto-reload-interval= enable-feature=... query.max-concurrency= query.max-samples= query.timeout=
  rules.alert.for-grace-period= rules.alert.for-outage-tolerance= rules.alert.resend-delay= rules.max-concurrent-evals=
  scrape.adjust-timestamps scrape.discovery-reload-interval= scrape.timestamp-tolerance=
  storage.agent.checkpoint-batch-size= storage.agent.checkpoint-from-in-memory-series storage.agent.no-lockfile
  storage.agent.path= storage.agent.retention.max-time= storage.agent.retention.min-time= storage.agent.wal-compression
  storage.agent.wal-compression-type= storage.agent.wal-segment-size= storage.agent.wal-truncate-frequency=
  storage.remote.flush-deadline= storage.remote.read-concurrent-limit= storage.remote.read-max-bytes-in-frame=
  storage.remote.read-sample-limit= storage.tsdb.allow-overlapping-compaction storage.tsdb.block-reload-interval=
  storage.tsdb.delay-compact-file.path= storage.tsdb.delayed-compaction.max-percent=
  storage.tsdb.head-chunks-write-queue-size= storage.tsdb.max-block-chunk-segment-size= storage.tsdb.max-block-duration=
  storage.tsdb.min-block-duration= storage.tsdb.no-lockfile storage.tsdb.path= storage.tsdb.retention.size=
  storage.tsdb.retention.time= storage.tsdb.samples-per-chunk= storage.tsdb.wal-compression
  storage.tsdb.wal-compression-type= storage.tsdb.wal-segment-size= web.config.file= web.console.libraries=
  web.console.templates= web.cors.origin= web.enable-admin-api web.enable-otlp-receiver web.enable-remote-write-receiver
  web.external-url= web.max-connections= web.max-notifications-subscribers= web.page-title= web.read-timeout=
  web.remote-write-receiver.accepted-protobuf-messages=... web.route-prefix= web.search.max-limit= web.user-assets=`;

const removedIn3 = 'alertmanager.timeout= storage.tsdb.allow-overlapping-blocks storage.tsdb.retention=';

/** The names of version 1 are not checked. */
const tableFor = (major: number): FlagTable => ({
  emulated,
  notEmulated: major < 2 ? '*' : major < 3 ? `${notEmulated} ${removedIn3}` : notEmulated,
});

export interface ServerOptions {
  readonly configFile: string;
  readonly ports: readonly number[];
  readonly logLevel: string;
  /** Whether `/-/reload` is enabled. */
  readonly lifecycle: boolean;
  /** Seconds for which a sample counts as the current one. */
  readonly lookback: number;
  readonly notices: readonly string[];
}

/** @throws FlagError */
export function serverOptions(args: readonly string[], version: string): ServerOptions {
  const major = Number.parseInt(version);
  // Version 1 writes its flags with one dash.
  const line = new CommandLine(tableFor(major), major < 2 ? args.map((word) => word.replace(/^-(?=\w)/, '--')) : args);
  if (line.operands[0] !== undefined) throw new FlagError(`unexpected ${line.operands[0]}`);
  const delta = line.value('query.lookback-delta') ?? '5m';
  const lookback = durationOf(delta);
  if (lookback === undefined) throw new FlagError(`not a valid duration string: ${JSON.stringify(delta)}`);
  return {
    configFile: line.value('config.file') ?? 'prometheus.yml',
    ports: line.ports(9090),
    logLevel: line.logLevel(),
    lifecycle: line.isOn('web.enable-lifecycle'),
    lookback: lookback || 300,
    notices: line.notices,
  };
}
