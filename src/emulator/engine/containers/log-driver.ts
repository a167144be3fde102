import { second } from '../../sim/index.ts';
import type { Daemon } from '../daemon.ts';
import type { Container } from './container.ts';

/** How often a container's lost lines are reported. The real daemon limits the rate too, but reports more. */
const REPORT_PERIOD = 10 * second;

/** Connects a container's log to its files, or to the journal. */
export function openLog(daemon: Daemon, container: Container): void {
  const { host, clock } = daemon;
  const { log, id } = container;
  const driver = container.hostConfig.LogConfig?.Type ?? '';
  if (driver === 'journald') log.onLine = journalWriter(daemon, container);
  const name = { 'json-file': `${id}-json.log`, local: 'local-logs/container.log' }[driver];
  if (name === undefined) return;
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
