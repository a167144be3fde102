import { ApiError, type HostConfig } from '../../api/index.ts';
import type { Settings } from '../settings.ts';
import type { LogLimits } from './log.ts';

type LogConfig = NonNullable<HostConfig['LogConfig']>;

const common = 'labels labels-regex env env-regex tag';

/**
 * The options of the drivers that write files, beside `mode` and `max-buffer-size`. The options of other drivers are
 * not checked.
 */
const known: Readonly<Record<string, { options: string; words: string }>> = {
  'json-file': { options: `max-file max-size compress ${common}`, words: 'json-file log driver' },
  local: { options: 'max-file max-size compress', words: 'log driver local' },
};

/** The drivers that are built in. */
const drivers = 'awslogs fluentd gcplogs gelf journald json-file local splunk syslog'.split(' ');

/** Whether only a plugin could provide a log driver. */
export const isLogPlugin = (driver = ''): boolean => !['', 'none', ...drivers].includes(driver);

/** Throws 400 for an unknown log driver or unknown options (models moby daemon/logger ValidateLogOpts). */
function checkLogOptions({ Type, Config }: LogConfig): void {
  if (Type === 'none') return;
  const { mode = '', 'max-buffer-size': buffer, ...rest } = Config;
  if (!['', 'blocking', 'non-blocking'].includes(mode))
    throw new ApiError(400, `logger: logging mode not supported: ${mode}`);
  if (buffer !== undefined && mode !== 'non-blocking')
    throw new ApiError(400, "logger: max-buffer-size option is only supported with 'mode=non-blocking'");
  if (isLogPlugin(Type)) throw new ApiError(400, `error looking up logging plugin ${Type}: plugin "${Type}" not found`);
  const driver = known[Type || 'json-file'];
  const odd = driver && Object.keys(rest).find((name) => !driver.options.split(' ').includes(name));
  if (odd !== undefined) throw new ApiError(400, `unknown log opt '${odd}' for ${driver?.words}`);
}

/**
 * The log configuration of a new container: the daemon's options complete it if the driver is the same (models moby
 * daemon/logs.go mergeLogConfig). Throws 400.
 */
export function logConfigOf(settings: Settings, given: HostConfig['LogConfig']): LogConfig {
  const driver = settings['log-driver'];
  const usual = typeof driver === 'string' ? driver : 'json-file';
  const Type = given?.Type || usual;
  const more = Type === usual ? (settings['log-opts'] as LogConfig['Config'] | undefined) : undefined;
  const options = Object.entries({ ...more, ...given?.Config }).sort(([a], [b]) => (a < b ? -1 : 1));
  const config = { Type, Config: Object.fromEntries(options) };
  checkLogOptions(config);
  return config;
}

/** Bytes of `10m`; the units are decimal ones. */
const bytesOf = (size: string): number =>
  Number.parseFloat(size) * 1000 ** ('kmgtp'.indexOf(/[kmgtp]/i.exec(size)?.[0].toLowerCase() ?? ' ') + 1);

/** How a driver keeps its files; undefined for drivers that send logs elsewhere. */
export function limitsOf({ Type, Config }: LogConfig): LogLimits | undefined {
  const { 'max-size': size, 'max-file': files } = Config;
  if (Type === 'local') return { size: bytesOf(size ?? '20m'), files: Number(files ?? 5), scansLines: false };
  if (Type !== 'json-file') return undefined;
  return { size: size ? bytesOf(size) : Infinity, files: Number(files ?? 1), scansLines: true };
}

/** Why a driver that writes files cannot start. Docker reports this error when the container starts. */
export function logProblem({ Type, Config }: LogConfig): string | undefined {
  if (!Object.hasOwn(known, Type || 'json-file')) return undefined;
  const { 'max-size': size = '1m', 'max-file': files = '1' } = Config;
  if (!/^\d+(\.\d+)? ?([kmgtp]i?)?b?$/i.test(size)) return `invalid size: '${size}'`;
  if (Number.parseFloat(size) === 0) return 'max-size must be a positive number';
  if (!/^[+-]?\d+$/.test(files)) return `strconv.Atoi: parsing ${JSON.stringify(files)}: invalid syntax`;
  if (Number(files) < 1) return 'max-file cannot be less than 1';
  const single = Type !== 'local' && (Number(files) === 1 || Config['max-size'] === undefined);
  return single && /^(1|t|true)$/i.test(Config['compress'] ?? '')
    ? 'compress cannot be true when max-file is less than 2 or max-size is not set'
    : undefined;
}
