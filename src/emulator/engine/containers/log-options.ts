import { ApiError, type HostConfig } from '../../api/index.ts';
import type { Settings } from '../settings.ts';
import type { LogLimits } from './log.ts';

type LogConfig = NonNullable<HostConfig['LogConfig']>;

const common = 'labels labels-regex env env-regex tag';

/** The built-in drivers with their options, from Docker's documentation. `-x` stands for `DRIVER-x`. */
const known: Readonly<Record<string, string>> = {
  awslogs:
    'tag -region -endpoint -group -stream -create-group -create-stream -datetime-format -multiline-pattern -credentials-endpoint -force-flush-interval-seconds -max-buffered-events -format',
  fluentd: `${common} -address -async -async-reconnect-interval -buffer-limit -max-retries -request-ack -retry-wait -sub-second-precision -write-timeout`,
  gcplogs: 'labels labels-regex env env-regex gcp-project gcp-log-cmd gcp-meta-zone gcp-meta-name gcp-meta-id',
  gelf: `${common} -address -compression-level -compression-type -tcp-max-reconnect -tcp-reconnect-delay`,
  journald: common,
  'json-file': `max-file max-size compress ${common}`,
  local: 'max-file max-size compress',
  splunk: `${common} -url -token -source -sourcetype -index -capath -caname -insecureskipverify -format -verify-connection -gzip -gzip-level -index-acknowledgment`,
  syslog: `${common} -address -facility -format -tls-ca-cert -tls-cert -tls-key -tls-skip-verify`,
};
const CACHE_OPTION = /^cache-(disabled|max-size|max-file|compress)$/;

/** What an option's value must look like, and the error if it doesn't (recording 158). */
const formats: readonly (readonly [option: string, valid: RegExp, error: (value: string) => string])[] = [
  ['cache-disabled', /^([01tf]|true|false)$/i, (value) => `invalid value for option cache-disabled: ${value}`],
  ['gelf-address', /^(tcp|udp):\/\//, () => 'gelf: endpoint needs to be TCP or UDP'],
  ['gelf-address', /\/\/.*:/, () => 'gelf: please provide gelf-address as proto://host:port'],
  [
    'syslog-address',
    /^(udp|tcp(\+tls)?|unix(gram)?):/,
    (value) => `unsupported scheme: '${/^[^:]*(?=:)/.exec(value)?.[0] ?? ''}'`,
  ],
  [
    'syslog-facility',
    /^(kern|user|mail|daemon|auth(priv)?|syslog|lpr|news|uucp|cron|ftp|local[0-7]|1?\d|2[0-3])$/,
    () => 'invalid syslog facility',
  ],
  ['syslog-format', /^rfc(3164|5424(micro)?)$/, () => 'Invalid syslog format'],
];

const isTrue = (value = ''): boolean => /^(1|t|true)$/i.test(value);

/** Whether only a plugin could provide a log driver. */
export const isLogPlugin = (driver = ''): boolean => !['', 'none', ...Object.keys(known)].includes(driver);

/** Whether a driver sends logs away. The daemon then keeps a cache of them for `docker logs`. */
export const isRemote = (driver: string): boolean => !['', 'none', 'json-file', 'local', 'journald'].includes(driver);

export const isReadable = ({ Type, Config }: LogConfig): boolean =>
  Type !== 'none' && !(isRemote(Type) && isTrue(Config['cache-disabled']));

/** The TCP address to which a driver must connect before its container can start. */
export function collectorOf({ Type, Config }: LogConfig): { name: string; port: number } | undefined {
  const address = Config[`${Type}-address`] ?? '';
  const [, scheme, name, port] = /^(?:([a-z+]+):\/\/)?([^:/]*)(?::(\d+))?/.exec(address)!;
  const isTcp = scheme ? /^(tcp|tls)/.test(scheme) : Type === 'fluentd';
  if (!isTcp || isTrue(Config['fluentd-async'])) return undefined;
  return { name: name || '127.0.0.1', port: Number(port ?? (Type === 'fluentd' ? 24_224 : 514)) };
}

/** Throws 400 for an unknown log driver or unknown options (models moby daemon/logger ValidateLogOpts). */
function checkLogOptions({ Type, Config }: LogConfig): void {
  if (Type === 'none') return;
  const { mode = '', 'max-buffer-size': buffer, ...rest } = Config;
  if (!['', 'blocking', 'non-blocking'].includes(mode))
    throw new ApiError(400, `logger: logging mode not supported: ${mode}`);
  if (buffer !== undefined && mode !== 'non-blocking')
    throw new ApiError(400, "logger: max-buffer-size option is only supported with 'mode=non-blocking'");
  if (isLogPlugin(Type)) throw new ApiError(400, `error looking up logging plugin ${Type}: plugin "${Type}" not found`);
  if (Type === 'gelf' && !rest['gelf-address']) throw new ApiError(400, 'gelf-address is a required parameter');
  const driver = Type || 'json-file';
  const options = known[driver]!.replaceAll(' -', ` ${driver}-`).split(' ');
  const odd = Object.keys(rest).find((name) => !options.includes(name) && !CACHE_OPTION.test(name));
  const words = driver === 'local' ? 'log driver local' : `${driver} log driver`;
  if (odd !== undefined)
    throw new ApiError(400, `unknown log opt ${driver === 'gelf' ? `"${odd}"` : `'${odd}'`} for ${words}`);
  for (const [name, valid, error] of formats)
    if (rest[name] && !valid.test(rest[name])) throw new ApiError(400, error(rest[name]));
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

/** How a driver keeps its files; undefined if it has none. */
export function limitsOf({ Type, Config }: LogConfig): LogLimits | undefined {
  const { 'max-size': size, 'max-file': files } = Config;
  if (Type === 'local') return { size: bytesOf(size ?? '20m'), files: Number(files ?? 5), scansLines: false };
  if (isRemote(Type) && isReadable({ Type, Config })) {
    const { 'cache-max-size': most = '', 'cache-max-file': count } = Config;
    return { size: Math.max(0, bytesOf(most)) || 20e6, files: Math.max(1, Number(count)) || 5, scansLines: false };
  }
  if (Type !== 'json-file') return undefined;
  return { size: size ? bytesOf(size) : Infinity, files: Number(files ?? 1), scansLines: true };
}

/** Why a driver that writes files cannot start. Docker reports this error when the container starts. */
export function logProblem({ Type, Config }: LogConfig): string | undefined {
  if (!['', 'json-file', 'local'].includes(Type)) return undefined;
  const { 'max-size': size = '1m', 'max-file': files = '1' } = Config;
  if (!/^\d+(\.\d+)? ?([kmgtp]i?)?b?$/i.test(size)) return `invalid size: '${size}'`;
  if (Number.parseFloat(size) === 0) return 'max-size must be a positive number';
  if (!/^[+-]?\d+$/.test(files)) return `strconv.Atoi: parsing ${JSON.stringify(files)}: invalid syntax`;
  if (Number(files) < 1) return 'max-file cannot be less than 1';
  const single = Type !== 'local' && (Number(files) === 1 || Config['max-size'] === undefined);
  return single && isTrue(Config['compress'])
    ? 'compress cannot be true when max-file is less than 2 or max-size is not set'
    : undefined;
}
