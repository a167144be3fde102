import { Errno, type Process } from '../../host/index.ts';
import type { Co } from '../../sim/index.ts';
import { strftime } from '../../text/strftime.ts';
import type { Package } from './catalogue.ts';

/* The logs of dpkg and apt, in the form that they have on Debian 12. */

/** Appends to a log. Like the real programs, it carries on if it can't. */
function append(self: Process, path: string, lines: readonly string[]): void {
  try {
    self.space.files.writeFile(path, lines.map((line) => `${line}\n`).join(''), { parents: true, append: true });
  } catch (error) {
    if (!(error instanceof Errno)) throw error;
  }
}

const STATES = {
  install: 'half-installed unpacked',
  upgrade: 'half-installed unpacked',
  configure: 'unpacked half-configured installed',
  remove: 'half-configured half-installed config-files not-installed',
};

/** Logs one of dpkg's actions on a package, and the states that the package goes through. */
export function logAction(
  self: Process,
  action: keyof typeof STATES,
  { name, version }: Package,
  old = '<none>',
): void {
  const versions = action === 'install' || action === 'upgrade' ? `${old} ${version}` : `${version} <none>`;
  const states = STATES[action]
    .split(' ')
    .map((state) => `status ${state} ${name}:amd64 ${state === 'not-installed' ? '<none>' : version}`);
  const time = strftime('%F %T', self.clock.now);
  append(
    self,
    '/var/log/dpkg.log',
    [`${action} ${name}:amd64 ${versions}`, ...states].map((line) => `${time} ${line}`),
  );
}

/**
 * Runs dpkg's part of an apt command, with an entry in apt's history.
 * @param changes packages by heading, such as `Install`
 * @param present the versions that are replaced
 */
export function* withHistory(
  self: Process,
  changes: Readonly<Record<string, readonly Package[]>>,
  work: Co<void>,
  present?: ReadonlyMap<string, string>,
): Co<void> {
  const path = '/var/log/apt/history.log';
  const entry = ({ name, version }: Package): string =>
    `${name}:amd64 (${[present?.get(name) ?? [], version].flat().join(', ')})`;
  append(self, path, [
    '',
    strftime('Start-Date: %F  %T', self.clock.now),
    `Commandline: ${self.argv.join(' ')}`,
    ...Object.entries(changes).flatMap(([heading, packages]) =>
      packages.length > 0 ? `${heading}: ${packages.map(entry).join(', ')}` : [],
    ),
  ]);
  yield* work;
  append(self, path, [strftime('End-Date: %F  %T', self.clock.now)]);
}
