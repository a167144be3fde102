import type { Process, Unit } from '../../host/index.ts';
import type { HostEvent } from '../../host/trace-events.ts';
import { parseLimit, resources } from '../../host/process/limits.ts';
import { directivesIn, LOCAL_UNITS, wordsIn } from '../../host/systemd/unit-file.ts';
import type { Co } from '../../sim/index.ts';
import { main as pageEditor } from '../files/editor.ts';
import { failure, lines } from './common.ts';
import type { Given } from './units.ts';

/* The commands of systemctl that change and load unit files. */

const DESCRIPTIVE = /^(Description|Documentation)$/;
/** The settings that a service with a process follows. */
const FOLLOWED = /^(ExecStart|Environment(File)?|Restart(Sec)?|StartLimit(Burst|Interval(Sec)?))$/;

/** Loads all unit files again, and names each changed setting that won't have an effect. */
export function* daemonReload(self: Process): Co<number> {
  self.host.journal.write({ tag: 'systemd', pid: 1 }, 'Reloading.');
  for (const unit of self.host.services.values()) {
    unit.load();
    const { pid, unitFile } = unit.service;
    for (const { place, key, value } of unit.files.flatMap(directivesIn)) {
      const isLimit = /^Limit[A-Z]+$/.test(key) && key.slice(5).toLowerCase() in resources && parseLimit(value);
      const works = DESCRIPTIVE.test(key) || (pid !== undefined && (isLimit || FOLLOWED.test(key)));
      if (!works && !unitFile.includes(`\n${key}=${value}\n`))
        yield* self.printError(`${place}: ${key}= is not emulated by Swarmbox.\n`);
    }
  }
  return 0;
}

function* report(self: Process, options: Given, changes: readonly string[]): Co<number> {
  if (!options.has('q')) yield* self.printError(lines(changes));
  return options.has('no-reload') ? 0 : yield* daemonReload(self);
}

const localPath = ({ id }: Unit): string => `${LOCAL_UNITS}/${id}`;
const isMask = ({ disk }: Process, path: string): boolean => disk.exists(path) && disk.realpath(path) === '/dev/null';
const created = (link: string, target: string): string => `Created symlink ${link} → ${target}.`;
const removed = (path: string): string => `Removed "${path}".`;

/** systemctl also enables and disables the sysvinit scripts of Docker's and OpenSSH's packages. */
export function* setEnabled(self: Process, unit: Unit, options: Given, enabled: boolean): Co<number> {
  if (enabled && unit.loadState === 'masked')
    throw failure(`Failed to enable unit: Unit file ${localPath(unit)} is masked.`);
  const helper = '/lib/systemd/systemd-sysv-install';
  const { name } = unit.service;
  const changes = /^(docker|ssh)$/.test(name)
    ? [
        `Synchronizing state of ${unit.id} with SysV service script with ${helper}.`,
        `Executing: ${helper} ${enabled ? 'enable' : 'disable'} ${name}`,
      ]
    : [];
  for (const target of unit.enabled === enabled ? [] : unit.values('WantedBy')) {
    const link = `${LOCAL_UNITS}/${target}.wants/${unit.id}`;
    changes.push(enabled ? created(link, unit.files[0]!.path) : removed(link));
  }
  unit.enabled = enabled;
  self.clock.trace?.record<HostEvent>({ kind: 'unit', about: self.host.name, id: unit.id, enabled });
  return yield* report(self, options, changes);
}

export function* mask(self: Process, unit: Unit, options: Given): Co<number> {
  const path = localPath(unit);
  if (isMask(self, path)) return 0;
  if (self.disk.exists(path)) throw failure(`Failed to mask unit: File ${path} already exists.`);
  self.disk.symlink('/dev/null', path);
  return yield* report(self, options, [created(path, '/dev/null')]);
}

export function* unmask(self: Process, unit: Unit, options: Given): Co<number> {
  const path = localPath(unit);
  if (!isMask(self, path)) return 0;
  self.disk.remove(path);
  return yield* report(self, options, [removed(path)]);
}

export function* revert(self: Process, unit: Unit, options: Given): Co<number> {
  const { disk } = self;
  const folder = `${localPath(unit)}.d`;
  const dropIns = disk.exists(folder) ? disk.list(folder).map((name) => `${folder}/${name}`) : [];
  const paths = [...dropIns, folder, localPath(unit)].filter((path) => disk.exists(path));
  for (const path of paths) disk.remove(path, { recursive: true });
  return yield* report(self, options, paths.map(removed));
}

export function* edit(self: Process, unit: Unit, options: Given): Co<number> {
  const { disk, env } = self;
  if (!self.stdout.terminal) throw failure('Cannot edit units if not on a tty.');
  if (unit.loadState === 'masked') throw failure(`Cannot edit ${unit.id}: unit is masked.`);
  const [path, text = ''] = options.has('l')
    ? [localPath(unit), unit.files[0]?.text]
    : [`${localPath(unit)}.d/override.conf`];
  if (!disk.exists(path)) disk.writeFile(path, text, { parents: true });
  const editor = wordsIn(env.get('SYSTEMD_EDITOR') || env.get('EDITOR') || env.get('VISUAL') || 'editor');
  if (!/\b(editor|nano|vim?)$/.test(editor[0] ?? 'editor')) {
    yield* self.wait(self.spawn({ argv: [...editor, path] }));
    return yield* report(self, options, []);
  }
  yield* self.wait(self.spawn({ argv: ['systemctl', path], program: pageEditor }));
  yield* self.print("Swarmbox can't wait for the editor, so run systemctl daemon-reload after saving.\n");
  return 0;
}
