import { rfc3339, second } from '../sim/index.ts';
import { logLevels, type Logger } from '../swarm/logger.ts';
import type { Daemon } from './daemon.ts';

/** Writes to dockerd's standard error. The journal gives all of that the priority "info", whatever a line's level. */
export const printLine = ({ host, pid }: Daemon, line: string): void =>
  host.journal.write({ tag: 'dockerd', pid, unit: 'docker.service' }, line);

const quoted = (value: string): string => (/^[\w\-./@^+]*$/.test(value) ? value : JSON.stringify(value));

/** Logs in the text or JSON format of logrus, as the settings `log-level` and `log-format` say. */
export function writeLog(daemon: Daemon, ...[level, msg, fields = {}]: Parameters<Logger>): void {
  const { clock, settings } = daemon;
  const least = settings['debug'] ? 0 : logLevels.findIndex((name) => name.startsWith(String(settings['log-level'])));
  if (logLevels.indexOf(level) < least || !daemon.host.powered) return;
  const time = `${rfc3339(clock.now).slice(0, 19)}.${String(Math.floor(clock.now % second)).padStart(6, '0')}000Z`;
  const all: Readonly<Record<string, string | undefined>> = { time, level, msg, ...fields };
  const names = [
    'time',
    'level',
    'msg',
    ...Object.keys(fields)
      .filter((name) => fields[name] !== undefined)
      .sort(),
  ];
  printLine(
    daemon,
    settings['log-format'] === 'json'
      ? JSON.stringify(all, names.sort())
      : names.map((name) => `${name}=${quoted(all[name]!)}`).join(' '),
  );
}
