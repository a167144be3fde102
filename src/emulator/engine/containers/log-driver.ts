import { NetError } from '../../host/index.ts';
import { second, type Co } from '../../sim/index.ts';
import type { Daemon } from '../daemon.ts';
import type { Container } from './container.ts';
import { collectorOf, isRemote, logProblem } from './log-options.ts';

/** How often a container's lost lines are reported. The real daemon limits the rate too, but reports more. */
const REPORT_PERIOD = 10 * second;

/** Why a container's driver can't start, if it can't (recordings 154 and 158). */
export function* driverProblem({ host }: Daemon, { hostConfig: { LogConfig } }: Container): Co<string | undefined> {
  if (!LogConfig) return undefined;
  const collector = collectorOf(LogConfig);
  if (!collector) return logProblem(LogConfig);
  const { name, port } = collector;
  const prefix = LogConfig.Type === 'gelf' ? `gelf: cannot connect to GELF endpoint: ${name}:${port} ` : '';
  const [ip] = host.root.lookup(name) ?? [];
  if (ip === undefined) return `${prefix}dial tcp: lookup ${name}: no such host`;
  try {
    (yield* host.plug.dial(ip, port)).close();
    return undefined;
  } catch (error) {
    if (error instanceof NetError) return `${prefix}dial tcp ${ip}:${port}: connect: ${error.fault}`;
    throw error;
  }
}

/** Connects a container's log to its files, or to the journal. */
export function openLog(daemon: Daemon, container: Container): void {
  const { host, clock } = daemon;
  const { log, id } = container;
  const driver = container.hostConfig.LogConfig?.Type ?? '';
  if (driver === 'journald') log.onLine = journalWriter(daemon, container);
  if (isRemote(driver))
    daemon.log('warning', `Sending logs to ${driver} is not emulated by Swarmbox.`, { container: id });
  const name = isRemote(driver)
    ? 'container-cached.log'
    : { 'json-file': `${id}-json.log`, local: 'local-logs/container.log' }[driver];
  if (name === undefined || !log.isReadable) return;
  log.open(host.root.files, `${container.folder}/${name}`);
  let reported = -Infinity;
  log.onLoss = () => {
    if (clock.steady - reported < REPORT_PERIOD) return;
    reported = clock.steady;
    const error = `error writing log entry: write ${log.path}: no space left on device`;
    daemon.log('error', 'Error writing log message', { driver, error, message: '' });
  };
}

/** The fields and the tag's placeholders are from the documentation of the journald driver. */
function journalWriter({ host, pid }: Daemon, { id, name, config, hostConfig }: Container): Container['log']['onLine'] {
  const short = id.slice(0, 12);
  const values = { ID: short, FullID: id, Name: name, ImageName: config.Image };
  const tag = (hostConfig.LogConfig?.Config?.['tag'] ?? short).replace(
    /\{\{ *\.(ID|FullID|Name|ImageName) *\}\}/g,
    (_, key: keyof typeof values) => values[key],
  );
  const fields = {
    _COMM: 'dockerd',
    CONTAINER_ID: short,
    CONTAINER_ID_FULL: id,
    CONTAINER_NAME: name,
    CONTAINER_TAG: tag,
    IMAGE_NAME: config.Image,
  };
  const sender = { tag, pid, unit: 'docker.service', fields };
  return ({ stream, text }) => host.journal.write(sender, text.trimEnd(), stream === 'stderr' ? 'err' : 'info');
}
